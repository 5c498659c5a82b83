//! The promise that programs keep working, for the crates: their public items are compared with
//! those of the last release. `npm --prefix www test -- --only=api` unpacks it, and runs this.

mod interface;

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use interface::Interface;

/// The libraries, with each set of features that has items of its own.
const LIBRARIES: [(&str, &str); 4] = [
    ("kvraft-core", ""),
    ("kvraft-core", "lab"),
    ("kvraft-core", "json,serde"),
    ("kvraft-lab", ""),
];

/// Runs a command that ends in rustdoc, so that it writes JSON.
fn as_json(command: &mut Command) {
    // The format is unstable; this variable lets the stable rustdoc write it.
    command.args(["-Zunstable-options", "--output-format=json"]).env("RUSTC_BOOTSTRAP", "1");
    let output = command.output().expect("Rust is installed");
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
}

fn library(tree: &Path, package: &str, features: &str) -> Interface {
    // Each tree needs its own folder: cargo would take one's results for the other's.
    let target = tree.join("target/api");
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(tree).env("CARGO_TARGET_DIR", &target);
    cargo.args(["rustdoc", "--locked", "--lib", "--no-default-features"]);
    as_json(cargo.args(["--package", package, "--features", features]));
    Interface::read(&target.join(format!("doc/{}.json", package.replace('-', "_"))))
}

#[test]
#[ignore = "needs the files of the release in KVRAFT_RELEASED"]
fn all_that_was_released_is_still_there() {
    let released = PathBuf::from(env::var_os("KVRAFT_RELEASED").expect("it names a folder"));
    let today = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut breaks = Vec::new();
    for (package, features) in LIBRARIES {
        let [then, now] = [&released, &today].map(|tree| library(tree, package, features));
        println!("{package} [{features}]: {} items, {} released", now.len(), then.len());
        assert!(then.len() > 50, "{package} [{features}] was not read");
        let found = then.broken_by(&now).into_iter();
        breaks.extend(found.map(|line| format!("{package} [{features}] {line}")));
    }
    assert!(breaks.is_empty(), "these changes break programs:\n{}", breaks.join("\n"));
}

const SAMPLE: &str = "
    pub mod place { pub struct Id(pub u8); impl Id { pub fn next(&self) -> Id { Id(0) } } }
    pub mod twin { pub struct Id; impl Id { pub fn next(&self) -> Id { Id } } }
    pub use twin::Id as Other;
    mod private { pub struct Token; }
    pub fn token() -> private::Token { private::Token }
    pub enum Closed { One { size: u8 } }
    #[non_exhaustive] pub enum Open { First }
    pub struct Plain { pub term: u64 }
    pub struct Sealed { pub index: u64, hidden: *const u8 }
    #[derive(Clone)] pub struct Shared(std::sync::Arc<u8>);
    pub trait Disk { fn write(&self); }
    pub fn step(id: place::Id) -> u32 { 0 }
";

/// The interface of `SAMPLE` after these replacements.
fn sample(name: &str, changes: &[(&str, &str)]) -> Interface {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("api").join(name);
    fs::create_dir_all(&folder).expect("it can be made");
    let source = changes.iter().fold(SAMPLE.to_owned(), |source, (old, new)| {
        assert!(source.contains(old), "{old}");
        source.replace(old, new)
    });
    fs::write(folder.join("kvraft_sample.rs"), source).expect("it can be written");
    let mut rustdoc = Command::new("rustdoc");
    as_json(rustdoc.current_dir(&folder).args([
        "kvraft_sample.rs",
        "--edition=2024",
        "--out-dir=.",
    ]));
    Interface::read(&folder.join("kvraft_sample.json"))
}

#[test]
fn each_kind_of_break_is_named() {
    let before = sample("before", &[]);
    for (old, new, told) in [
        ("pub fn step", "fn step", "gone or changed: pub fn kvraft_sample::step("),
        ("-> u32", "-> u64", "gone or changed: pub fn kvraft_sample::step("),
        ("place", "spot", "gone or changed: pub struct kvraft_sample::place::Id"),
        ("(id: place::Id", "(id: twin::Id", "gone or changed: pub fn kvraft_sample::step("),
        ("pub fn next(&self) -> Id { Id(0) }", "", "pub fn kvraft_sample::place::Id::next("),
        ("pub use twin", "use twin", "gone or changed: pub struct kvraft_sample::Other"),
        ("#[derive(Clone)]", "", "impl core::clone::Clone for kvraft_sample::Shared"),
        ("sync::Arc", "rc::Rc", "impl core::marker::Send for kvraft_sample::Shared"),
        ("pub enum Closed", "#[non_exhaustive] pub enum Closed", "pub enum kvraft_sample::Closed"),
        ("One {", "Two, One {", "gains `Two`: pub enum kvraft_sample::Closed"),
        ("size: u8", "size: u8, more: u8", "gains `more`: pub kvraft_sample::Closed::One"),
        (
            "pub term: u64",
            "pub term: u64, pub vote: u8",
            "gains `vote`: pub struct kvraft_sample::Plain",
        ),
        (
            "pub term: u64",
            "pub term: u64, vote: u8",
            "has hidden members: pub struct kvraft_sample::Plain",
        ),
        ("fn write", "fn sync(&self); fn write", "gains `sync`: pub trait kvraft_sample::Disk"),
    ] {
        let breaks = before.broken_by(&sample("broken", &[(old, new)]));
        assert!(breaks.iter().any(|line| line.contains(told)), "{old} → {new}: {breaks:#?}");
    }
}

#[test]
fn additions_and_moves_break_nothing() {
    let after = sample(
        "grown",
        &[
            ("pub mod place {", "pub mod place { pub use crate::home::Id; } pub mod home {"),
            ("private", "secret"),
            ("#[non_exhaustive] pub enum Open { First", "pub enum Open { First, Second"),
            ("hidden: *const u8", "hidden: u8, pub more: u8"),
            ("fn write", "fn sync(&self) {} fn write"),
            ("pub fn step(id:", "pub fn other() {} #[deprecated] pub const fn step(server:"),
        ],
    );
    assert_eq!(sample("original", &[]).broken_by(&after), Vec::<String>::new());
}
