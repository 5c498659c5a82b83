//! The command after an installation: with the gallery included, and without any file of this
//! repository.

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// A folder from which no file of the repository can be found.
fn elsewhere(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("it can be made");
    folder
}

fn lab(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.current_dir(folder).args(arguments).output().expect("it starts")
}

fn printed(folder: &Path, arguments: &[&str]) -> String {
    let Output { status, stdout, stderr } = lab(folder, arguments);
    assert!(status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&stderr));
    String::from_utf8(stdout).expect("it is UTF-8")
}

fn refused(folder: &Path, arguments: &[&str]) -> String {
    let Output { status, stderr, .. } = lab(folder, arguments);
    assert_eq!(status.code(), Some(65), "{arguments:?}");
    String::from_utf8(stderr).expect("it is UTF-8")
}

fn gallery() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli/gallery/scenarios")
}

#[test]
fn the_gallery_lists_every_file_and_prints_each() {
    let folder = elsewhere("gallery");
    let list: Vec<Value> =
        serde_json::from_str(&printed(&folder, &["gallery", "--json"])).expect("it is a list");
    let count = |folder: PathBuf| {
        let files = fs::read_dir(folder).expect("it is there");
        let paths = files.map(|file| file.expect("it can be read").path());
        let stories = paths.filter(|path| path.extension().is_some_and(|end| end == "json"));
        stories.filter(|path| !path.ends_with("index.json")).count()
    };
    assert_eq!(list.len(), count(gallery()) + count(gallery().join("bugs")));
    for one in &list {
        let name = one["name"].as_str().expect("a name");
        assert_ne!(one["title"], "", "{name}");
        let file = fs::read_to_string(gallery().join(format!("{name}.json"))).expect("it is there");
        assert_eq!(printed(&folder, &["gallery", name]).trim_end(), file.trim_end());
    }
    let words = printed(&folder, &["gallery"]);
    assert!(words.contains("bugs/vote-twice") && words.contains("The first election"), "{words}");
}

#[test]
fn a_name_of_the_gallery_is_taken_where_a_file_is() {
    let folder = elsewhere("names");
    for name in ["figure-8", "bugs/vote-twice"] {
        let path = gallery().join(format!("{name}.json"));
        let path = path.to_str().expect("UTF-8");
        for command in [&["run", "--json"][..], &["trace", "--format", "shiviz"], &["replay"]] {
            let [by_name, by_path] =
                [name, path].map(|what| printed(&folder, &[command, &[what]].concat()));
            assert_eq!(by_name, by_path, "{command:?} {name}");
        }
    }
    let story = printed(&folder, &["shrink", "bugs/vote-twice", "--trials", "50"]);
    assert!(story.contains("vote-twice"), "{story}");
}

#[test]
fn a_file_goes_before_a_scenario_of_the_same_name() {
    let folder = elsewhere("first");
    fs::write(folder.join("figure-8"), r#"{"format":1,"servers":3,"until":1}"#).expect("written");
    assert!(printed(&folder, &["run", "figure-8"]).contains("passed: 1 ms"));
    // A folder is not a scenario.
    fs::create_dir(folder.join("split-vote")).expect("made");
    assert!(!printed(&folder, &["run", "split-vote"]).is_empty());
}

#[test]
fn an_unknown_name_is_told_with_the_nearest() {
    let folder = elsewhere("unknown");
    for (typed, meant) in [
        ("figure8", "figure-8"),
        ("vote-twice", "bugs/vote-twice"),
        ("scenarios/first-election.json", "first-election"),
        ("Split-Votes", "split-vote"),
    ] {
        for command in ["run", "gallery"] {
            let words = refused(&folder, &[command, typed]);
            assert!(words.contains(typed) && words.contains(&format!("`{meant}`")), "{words}");
        }
    }
    let words = refused(&folder, &["run", "my-homework.json"]);
    assert!(words.contains("kvraft-lab gallery") && !words.contains("did you mean"), "{words}");
}

#[test]
fn the_tap_is_printed_or_written_with_every_source() {
    let folder = elsewhere("tap");
    let tap = printed(&folder, &["tap"]);
    assert!(tap.starts_with("//go:build ignore\n"), "`go test` must not compile it");
    for name in sources_of_the_tap() {
        let mark = match name.strip_prefix("tap/probe/") {
            Some(name) => format!("\t\"{name}\": `"),
            None => format!("// ---- {} ----", name.trim_start_matches("tap/")),
        };
        assert_eq!(tap.contains(&mark), !name.ends_with("_test.go"), "{name}");
    }
    assert_eq!(printed(&folder, &["tap", "--out", "kvraft-tap.go"]), "");
    assert_eq!(fs::read_to_string(folder.join("kvraft-tap.go")).expect("it is there"), tap);
    assert!(refused(&folder, &["tap", "--out", "no/tap.go"]).starts_with("error: no/tap.go: "));
}

/// The files in Go, by their paths in the package.
fn sources_of_the_tap() -> Vec<String> {
    let package = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli");
    let mut names = Vec::new();
    for folder in ["tap", "tap/probe", "tap/probe/hunt"] {
        for file in fs::read_dir(package.join(folder)).expect("it is there") {
            let file = file.expect("it can be read");
            if file.path().extension().is_some_and(|ending| ending == "go") {
                names.push(format!("{folder}/{}", file.file_name().display()));
            }
        }
    }
    names
}

#[test]
fn the_help_says_where_the_tap_the_page_and_the_manual_are() {
    let folder = elsewhere("help");
    let help = printed(&folder, &["help"]);
    assert!(help.contains("Print the tap"), "{help}");
    let site = option_env!("KVRAFT_SITE").filter(|site| !site.is_empty());
    assert!(help.contains(site.unwrap_or("npm --prefix www start")), "{help}");
    assert_eq!(help.contains("://"), site.is_some(), "{help}");
}

#[test]
fn the_package_holds_its_own_words_licences_gallery_and_tap() {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let arguments = ["package", "--list", "--allow-dirty", "--offline", "-p", "kvraft-lab"];
    let output =
        Command::new(cargo).current_dir(&root).args(arguments).output().expect("it starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let list = String::from_utf8_lossy(&output.stdout).replace('\\', "/");
    let files: Vec<&str> = list.lines().collect();
    for file in
        ["README.md", "gallery/scenarios/bugs/vote-twice.json", "gallery/challenges/index.json"]
    {
        assert!(files.contains(&file), "{file} is missing among {files:?}");
    }
    for file in sources_of_the_tap().iter().map(String::as_str).chain(["tap/join.rs"]) {
        assert!(files.contains(&file), "{file} is missing among {files:?}");
    }
    for licence in ["LICENSE-MIT", "LICENSE-APACHE"] {
        assert!(files.contains(&licence), "{licence} is missing among {files:?}");
        let [own, whole] = [root.join("core/cli"), root.clone()]
            .map(|folder| fs::read_to_string(folder.join(licence)).expect("it is there"));
        assert_eq!(own, whole, "{licence}");
    }
}
