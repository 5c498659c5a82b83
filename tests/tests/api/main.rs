//! The promise that programs keep working, for the crates: their public items are compared with
//! those of the last release, in `tests/released`. `npm --prefix www test -- --only=api` runs this.

mod interface;
mod linked;
mod released;

use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::path::Path;
use std::process::Command;

use interface::Interface;
use released::Released;

/// Each set of the core's features that has items of its own, with the libraries that are compared
/// under it, and the crates from which the core then re-exports. Each set includes the one before,
/// so its file has only the items that it adds.
const BUILDS: [(&str, &[&str], &[&str]); 3] = [
    ("", &["kvraft-core"], &["kvraft-engine"]),
    ("lab", &["kvraft-core"], INNER),
    ("json serde", &["kvraft-core", "kvraft-lab", "kvraft-replica", "kvraft-store"], INNER),
];

const INNER: &[&str] = &["kvraft-engine", "kvraft-sim", "kvraft-debugger"];

/// The types that are new since the last release and cannot grow, each with the reason.
const CLOSED_ON_PURPOSE: &[(&str, &str)] = &[];

const AS_JSON: [&str; 2] = ["-Zunstable-options", "--output-format=json"];

fn run(command: &mut Command) {
    // Rustdoc's JSON is unstable; this variable lets the stable rustdoc write it.
    let output = command.env("RUSTC_BOOTSTRAP", "1").output().expect("Rust is installed");
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
}

fn libraries(features: &str, packages: &[&str], inner: &[&str]) -> Vec<Interface> {
    // In the usual folder, the variable above would make cargo compile other crates again.
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("interfaces");
    // All sets of features write the same files.
    let _ = fs::remove_dir_all(target.join("doc"));
    let mut cargo = Command::new(env!("CARGO"));
    cargo.env("CARGO_TARGET_DIR", &target).env("RUSTDOCFLAGS", AS_JSON.join(" "));
    cargo.args(["doc", "--locked", "--no-deps", "--lib", "--no-default-features"]);
    cargo.args(["--features", features]);
    run(cargo.args(packages.iter().chain(inner).map(|one| format!("--package={one}"))));
    let file = |package: &&str| target.join(format!("doc/{}.json", package.replace('-', "_")));
    let interface = |package: &&str| {
        // The store re-exports types that are hidden in the replica. This replaces the replica's
        // file, so `BUILDS` names the replica before the store.
        let host = (*package == "kvraft-store").then_some("kvraft-replica");
        if let Some(host) = host {
            let mut cargo = Command::new(env!("CARGO"));
            cargo.env("CARGO_TARGET_DIR", &target);
            cargo.args(["rustdoc", "--locked", "--lib", "-p", host]);
            run(cargo.arg("--").args(AS_JSON).arg("--document-hidden-items"));
        }
        let files: Vec<_> = [package].into_iter().chain(inner).chain(&host).map(file).collect();
        Interface::read(&files)
    };
    packages.iter().map(interface).collect()
}

/// With `KVRAFT_STORE_API`, today's interfaces become the released ones.
#[test]
#[ignore = "api: it documents the crates three times"]
fn all_that_was_released_is_still_there() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("released");
    let mut released: BTreeMap<&str, Released> = BTreeMap::new();
    let mut breaks = Vec::new();
    let mut closed = Vec::new();
    for (features, packages, inner) in BUILDS {
        for (package, now) in packages.iter().zip(libraries(features, packages, inner)) {
            let name = if released.contains_key(package) {
                format!("{package}+{}", features.replace(' ', "+"))
            } else {
                (*package).to_owned()
            };
            let file = folder.join(format!("{name}.txt"));
            let then = released.entry(package).or_default();
            if env::var_os("KVRAFT_STORE_API").is_some() {
                fs::write(&file, Released::of(&now).text_beyond(then)).expect("it can be written");
            }
            let before = then.len();
            then.read(&fs::read_to_string(file).expect("it is there"));
            println!("{name}: {} items, {} released", Released::of(&now).len(), then.len());
            assert!(then.len() > before + 50, "{name} was not read");
            breaks.extend(then.broken_by(&now).into_iter().map(|line| format!("{name}: {line}")));
            closed.extend(then.new_closed_types(&now));
        }
    }
    assert!(breaks.is_empty(), "these changes break programs:\n{}", breaks.join("\n"));
    let has_reason = |path: &String| {
        CLOSED_ON_PURPOSE.iter().any(|(listed, reason)| listed == path && !reason.is_empty())
    };
    closed.retain(|path| !has_reason(path));
    assert!(
        closed.is_empty(),
        "these new types cannot grow; mark them `#[non_exhaustive]`, or give a reason in \
         `CLOSED_ON_PURPOSE`:\n{}",
        closed.join("\n")
    );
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

/// `SAMPLE` after these replacements.
fn changed(changes: &[(&str, &str)]) -> String {
    changes.iter().fold(SAMPLE.to_owned(), |source, (old, new)| {
        assert!(source.contains(old), "{old}");
        source.replace(old, new)
    })
}

/// The interface of the last of these crates, by name and source. Each may use those before it.
fn documented(folder: &str, crates: &[(&str, &str)]) -> Interface {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("api").join(folder);
    fs::create_dir_all(&folder).expect("it can be made");
    let mut arguments = ["--edition=2024", "--out-dir=.", "-L."].map(str::to_owned).to_vec();
    let mut files = Vec::new();
    for (name, source) in crates {
        let file = folder.join(format!("{name}.rs"));
        fs::write(&file, source).expect("it can be written");
        for (tool, own) in
            [("rustdoc", AS_JSON), ("rustc", ["--crate-type=lib", "--emit=metadata"])]
        {
            run(Command::new(tool).current_dir(&folder).arg(&file).args(&arguments).args(own));
        }
        arguments.push(format!("--extern={name}"));
        files.insert(0, file.with_extension("json"));
    }
    Interface::read(&files)
}

fn sample(folder: &str, changes: &[(&str, &str)]) -> Interface {
    documented(folder, &[("kvraft_sample", &changed(changes))])
}

/// The unchanged sample, read from its stored text.
fn stored(folder: &str) -> Released {
    let mut released = Released::default();
    released.read(&Released::of(&sample(folder, &[])).text_beyond(&released));
    released
}

#[test]
fn each_kind_of_break_is_named() {
    let before = stored("before");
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
    assert_eq!(stored("original").broken_by(&after), Vec::<String>::new());
}

#[test]
fn a_new_type_that_cannot_grow_is_named() {
    let added = "pub enum Shut { A } pub struct Bare { pub a: u8 } pub struct Own { a: u8 } \
        #[non_exhaustive] pub enum Wide { A } #[non_exhaustive] pub struct Roomy { pub a: u8 } \
        pub fn step";
    let after = sample("types", &[("pub fn step", added)]);
    let closed = stored("fewer-types").new_closed_types(&after);
    assert_eq!(closed, ["kvraft_sample::Shut", "kvraft_sample::Bare"]);
}

#[test]
fn a_move_to_another_crate_breaks_nothing_and_hides_no_break() {
    let inner = changed(&[("One {", "Two, One {"), ("#[derive(Clone)]", ""), ("-> u32", "-> u64")]);
    let all_but_token = "pub use kvraft_inner::{place, twin, Other, Closed, Open, Plain, Sealed, Shared, Disk, step};";
    let split = documented("split", &[("kvraft_inner", &inner), ("kvraft_sample", all_but_token)]);
    assert_eq!(
        stored("whole").broken_by(&split),
        [
            "gone or changed: impl core::clone::Clone for kvraft_sample::Shared",
            "gains `Two`: pub enum kvraft_sample::Closed",
            "gone or changed: pub fn kvraft_sample::step(kvraft_sample::place::Id) -> u32",
            "gone or changed: pub fn kvraft_sample::token() -> Token",
        ]
    );
}
