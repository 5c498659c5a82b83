//! The starters, built as their first lines say. All must make the same run, to the byte.

use crate::command::{folder, node};
use std::fs;
use std::path::Path;
use std::process::Command;

const RUST: &str = env!("CARGO_BIN_EXE_kvraft-starter");

fn hello(folder: &Path, program: &[&str]) -> String {
    let (code, printed) = node(folder, "test --test Hello --seeds 0..2 --wait 600", program);
    assert_eq!(code, 0, "{printed}");
    fs::read_to_string(folder.join("raft.jsonl")).expect("it was kept")
}

#[test]
fn a_starter_speaks_the_protocol_and_is_no_solution() {
    let folder = folder("rust");
    assert!(hello(&folder, &[RUST]).contains("a response from S"));
    let (code, printed) = node(&folder, "test --test 3A --wait 600", &[RUST]);
    assert!(code == 1 && printed.contains("Expected one leader"), "{printed}");
    assert!(printed.contains("violated property [leader-elected]"), "{printed}");
}

#[test]
#[ignore = "starters: it needs five more languages"]
fn all_starters_make_the_same_run() {
    let folder = folder("starters");
    let expected = hello(&folder, &[RUST]);
    let module = "GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared -o raft.wasm raft.go";
    for (language, file, build, program) in [
        ("python", "raft.py", "", "python3 raft.py"),
        ("javascript", "raft.mjs", "", "node raft.mjs"),
        ("cpp", "raft.cpp", "c++ -std=c++17 -o raft raft.cpp", "./raft"),
        (
            "java",
            "Raft.java",
            "javac -cp /usr/share/java/gson.jar Raft.java",
            "java -cp /usr/share/java/gson.jar:. Raft",
        ),
        ("go", "raft.go", "go build raft.go", "./raft"),
        ("go", "raft.go", module, "raft.wasm"),
    ] {
        let (_, source) = node(&folder, &format!("node --starter {language}"), &[]);
        assert!(source.contains(build) && source.contains(program), "{language}");
        fs::write(folder.join(file), source).expect("it can be written");
        let built = Command::new("sh").args(["-c", build]).current_dir(&folder).status();
        assert!(built.expect("there is a shell").success(), "{build}");
        assert_eq!(hello(&folder, &program.split(' ').collect::<Vec<_>>()), expected, "{program}");
    }
}
