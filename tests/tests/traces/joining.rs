//! Source files that join a run after it was read.

use crate::source::{read, source};
use crate::written::jsonl;
use kvraft_debugger::evidence::SOURCE_MAX;

/// The second line of the file of a place, or the code of the refusal.
fn joined(trace: &str, name: &str, text: &str, place: &str) -> Result<String, &'static str> {
    let mut file = read(trace);
    file.add_source(name, text).map_err(|why| why.code)?;
    Ok(file.sources(&file.runs[0]).line(place, 2).expect("it has joined").to_owned())
}

#[test]
fn a_file_joins_as_any_editor_saves_it() {
    let trace = jsonl("state s=0 at=a.go:3");
    let second = |text: &str| joined(&trace, "a.go", text, "a.go");
    for text in ["a\n\t选\nc", "a\r\n\t选\r\nc\r\n", "a\r\t选\rc"] {
        assert_eq!(second(text).as_deref(), Ok("\t选"));
    }
    assert_eq!(second("\x7fELF\0\0\0\n\n\n"), Err("source-no-text"));
    assert_eq!(second(&"x".repeat(SOURCE_MAX + 1)), Err("source-too-large"));
    assert_eq!(second(&"\n".repeat(100_001)), Err("source-too-large"));
    assert_eq!(second("a\nb\n"), Err("source-too-short"));
    assert_eq!(second(""), Err("source-too-short"));
}

#[test]
fn either_name_may_have_more_directories() {
    let trace = jsonl(
        "state s=0 at=raft.go:1; stall why=panic at=/src/raft/raft.go:2 waiting=[\"kv/util.go:1\",\"raft/util.go:1\"]",
    );
    let join = |name, place| joined(&trace, name, "a\nb", place);
    for name in ["raft.go", "./raft.go", "../raft/raft.go", r"src\raft\raft.go"] {
        assert_eq!(
            [join(name, "raft.go"), join(name, "/src/raft/raft.go")],
            [Ok("b".into()), Ok("b".into())]
        );
    }
    assert_eq!(join("src/kv/util.go", "kv/util.go"), Ok("b".into()));
    assert_eq!(join("util.go", ""), Err("source-ambiguous"));
    for name in ["draft.go", "shard/util.go", "", "/"] {
        assert_eq!(join(name, ""), Err("source-not-named"));
    }
    assert_eq!(joined(&jsonl("state s=0"), "raft.go", "a", ""), Err("source-no-places"));
}

#[test]
fn another_version_does_not_join() {
    let excerpt = jsonl("run; source file=a.go from=3 text=c; state s=0");
    assert_eq!(joined(&excerpt, "a.go", "a\nb\n  c\n", "a.go"), Ok("b".into()));
    assert_eq!(joined(&excerpt, "a.go", "a\nb\nnew\nc\n", "a.go"), Err("source-differs"));
    let whole = source("a.go", "a\n\tb\n") + &jsonl("run; state s=0");
    assert_eq!(joined(&whole, "a.go", "a\n    b\n", "a.go"), Ok("\tb".into()));

    let mut both =
        read(&jsonl("run; state s=0 at=a.go:9; run; state s=0 at=a.go:1; run; state s=0"));
    assert_eq!(both.add_source("a.go", "a"), Ok(()));
    let lines: Vec<_> = both.runs.iter().map(|run| both.sources(run).line("a.go", 1)).collect();
    assert_eq!(lines, [None, Some("a"), None]);
}

#[test]
fn functions_that_begin_with_a_keyword_are_found() {
    let go = "func (rf *Raft) Vote(\n\ta int,\n) {\nLoop:\n\tgo func() {\n\t}()\n}\n\nfunc min(a int) int { return a }\n";
    let python = "class R:\n    def step(self):\n        def inner():\n            pass\n# note\n        x = 1\n\n    async def last(self):\n        pass\n";
    let rust = "impl R {\n    fn told();\n    pub fn step<T>(t: T)\n    where\n        T: Ord,\n    {\n    }\n}\n";
    for (text, expected) in [
        (go, &[("Raft.Vote", 1, 7), ("min", 9, 9)][..]),
        (python, &[("inner", 3, 4), ("step", 2, 6), ("last", 8, 9)]),
        (rust, &[("told", 2, 2), ("step", 3, 7)]),
    ] {
        let mut file = read(&jsonl("state s=0 at=a:1"));
        file.add_source("a", text).expect("the run names it");
        let functions = &file.sources(&file.runs[0]).files()[0].functions;
        let found: Vec<_> = functions.iter().map(|one| (&*one.name, one.first, one.last)).collect();
        assert_eq!(found, expected);
    }
}
