//! Prepares what the program includes: the list of every scenario in the gallery's folders, and the
//! tap as one file.

#[path = "tap/join.rs"]
#[expect(dead_code, reason = "its `main` is for the page's build")]
mod tap;

use std::path::Path;
use std::{env, fs, io};

/// The folders below `gallery/scenarios`: the page's own scenarios, and those of the bugs.
const FOLDERS: [&str; 2] = ["", "bugs/"];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=gallery/scenarios");
    println!("cargo::rerun-if-changed=tap");
    let [package, out] = ["CARGO_MANIFEST_DIR", "OUT_DIR"]
        .map(|name| env::var_os(name).expect("Cargo tells build scripts"));
    fs::write(Path::new(&out).join("kvraft-tap.go"), tap::join(&Path::new(&package).join("tap"))?)?;
    let mut names = Vec::new();
    for folder in FOLDERS {
        let path = Path::new(&package).join("gallery/scenarios").join(folder);
        names.extend(stories(&path)?.iter().map(|name| format!("{folder}{name}")));
    }
    let entry = |name: &String| {
        let file = format!("/gallery/scenarios/{name}.json");
        format!("({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?})))")
    };
    let entries: Vec<String> = names.iter().map(entry).collect();
    fs::write(Path::new(&out).join("stories.rs"), format!("&[{}]", entries.join(",\n")))
}

/// The names in a folder without `.json`, sorted.
fn stories(folder: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name();
        let stem = name.to_str().and_then(|name| name.strip_suffix(".json"));
        names.extend(stem.filter(|stem| *stem != "index").map(str::to_owned));
    }
    names.sort();
    Ok(names)
}
