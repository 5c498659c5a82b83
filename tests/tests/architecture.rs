//! The repository checks its own structure: which module may import which, where bugs may be read,
//! and which words must not occur anywhere.

use kvraft_core::raft::BugId;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The sources of the three crates that `kvraft-core` re-exports.
const CORE: [&str; 3] = ["core/engine/src", "core/sim/src", "core/debugger/src"];

/// Each module of the engine and the simulator, with the modules that it may name. All arrows point
/// up this list.
const ARROWS: [(&str, &[&str]); 32] = [
    ("types", &[]),
    ("sentence", &[]),
    ("sniff", &[]),
    ("whole", &[]),
    ("printable", &[]),
    ("rng", &[]),
    ("hash", &[]),
    ("sorted", &[]),
    ("table", &["sorted"]),
    ("meter", &["table"]),
    ("tape", &["meter"]),
    ("canon", &["types"]),
    ("reason", &["types"]),
    ("raft", &["types", "reason", "rng", "hash", "meter", "tape", "sorted", "canon"]),
    ("kv", &["types", "reason", "raft", "hash", "meter", "table", "sorted", "canon"]),
    (
        "sim",
        &[
            "types", "reason", "sentence", "rng", "hash", "meter", "tape", "sorted", "canon",
            "raft", "kv",
        ],
    ),
    (
        "check",
        &[
            "types", "sentence", "hash", "meter", "tape", "table", "sorted", "canon", "raft", "kv",
            "sim",
        ],
    ),
    ("observed", &["types", "kv", "sim", "check"]),
    ("premises", &["sniff", "kv"]),
    ("history", &["sniff", "whole", "sorted", "kv", "check", "premises"]),
    ("trace", &["types", "raft", "kv", "sim"]),
    ("console", &["types", "sentence", "kv", "sim"]),
    ("logs", &["types", "sorted", "sentence", "raft", "sim"]),
    (
        "scenario",
        &[
            "types", "sentence", "sniff", "whole", "hash", "meter", "sorted", "raft", "kv", "sim",
            "check", "console", "logs", "premises",
        ],
    ),
    ("document", &["sentence", "history", "scenario", "sniff"]),
    (
        "course",
        &["types", "sentence", "rng", "hash", "raft", "kv", "sim", "check", "observed", "scenario"],
    ),
    (
        "session",
        &[
            "types", "reason", "sentence", "meter", "tape", "raft", "kv", "sim", "check",
            "console", "logs", "scenario",
        ],
    ),
    ("challenge", &["types", "sentence", "sim", "scenario", "session"]),
    ("export", &["types", "raft", "kv", "sim", "trace", "session"]),
    ("model", &["types", "hash", "canon", "raft", "kv", "sim", "check", "scenario"]),
    (
        "nemesis",
        &[
            "types", "sentence", "rng", "hash", "raft", "kv", "sim", "check", "scenario",
            "session", "sorted", "console",
        ],
    ),
    ("shrink", &["types", "raft", "sim", "check", "console", "scenario", "session", "nemesis"]),
];

/// The modules of the debugger. Each may name only those before it.
const DEBUGGER: &str = "statement run finding read check diagnose report analysis \
                        growing quoting evidence hunt node live reference";

/// Each folder of the page's source, with the folders or single files that it may import. Only
/// `engine` may import the core and the layout of its frame, from `wasm`.
const PAGE_ARROWS: [(&str, &str); 24] = [
    ("i18n", ""),
    ("storage", ""),
    ("engine", "i18n"),
    ("narration", "i18n engine"),
    ("run", "i18n engine narration"),
    ("player", "i18n engine narration run"),
    ("simulation", "i18n storage engine narration run player"),
    ("ui", "i18n engine narration run player"),
    ("glossary", "i18n storage ui"),
    ("plain", "i18n engine ui"),
    ("cluster", "i18n engine narration run player simulation ui"),
    ("diagrams", "i18n engine narration run player simulation ui"),
    ("panels", "i18n engine narration run player simulation ui cluster"),
    ("screen", "i18n engine narration run player simulation ui glossary cluster diagrams panels"),
    (
        "slides",
        "i18n engine narration run player simulation ui plain cluster panels screen/panels.ts",
    ),
    (
        "lessons",
        "i18n storage engine narration run player simulation ui glossary cluster panels slides \
         screen",
    ),
    ("beside", "i18n engine narration run player simulation ui cluster panels screen"),
    ("lab-tests", "i18n engine narration player simulation ui"),
    (
        "embed",
        "i18n storage engine narration run player simulation ui plain cluster diagrams panels slides \
         screen lessons lab-tests beside",
    ),
    ("making", "i18n storage engine narration simulation ui plain slides screen/panels.ts"),
    (
        "dialogs",
        "i18n storage engine narration run player simulation ui plain cluster diagrams lessons panels slides screen \
         embed/api.ts embed/reserved-height.ts making/scenario-file.ts",
    ),
    (
        "own-raft",
        "i18n storage engine narration run player simulation ui cluster diagrams panels screen \
         lab-tests dialogs/branches.ts dialogs/branch-tree.ts",
    ),
    (
        "page",
        "i18n storage engine narration run player simulation ui plain cluster diagrams lessons panels slides screen embed \
         lab-tests beside dialogs making own-raft",
    ),
    ("main.ts", "engine page"),
];

/// The folders and files of `www/src/own-raft`, from the bottom. Each imports only earlier ones.
const OWN_RAFT_LAYERS: &str = "speech.ts command-line.ts tap-link.ts save-trace.ts common.styles.ts \
    program sandbox controls trace feed watch \
    failed-test finding source recorded hunt node wasm intake result live editor \
    room.styles.ts room.ts";

/// Each package of the workspace, with the packages that it may depend on. Dependencies of its
/// tests count, too.
const PACKAGES: [(&str, &str); 12] = [
    ("core/engine", ""),
    ("core/sim", "engine"),
    ("core/debugger", "engine sim"),
    ("core/replica", "engine"),
    // Only the store's simulation, a test, uses the judges.
    ("core/store", "engine replica sim debugger"),
    // The core depends on itself for its tests, which need another feature, and on the store for
    // its example.
    ("core", "engine sim debugger core store"),
    ("core/cli", "engine sim debugger core store"),
    ("core/benches/peers", "engine sim core store"),
    ("tests/engine", "engine sim"),
    ("tests", "engine sim debugger core lab store engine-tests"),
    ("wasm", "engine sim debugger engine-tests"),
    ("wasm/bind", ""),
];

/// The files that name a bug, besides the catalogue, the rules and the page's texts. None of them
/// changes what a server does.
const NAME_BUGS: [(&str, &str); 9] = [
    ("core/sim/src/course/gaps.rs", "says which feature the lab lacks to show each"),
    ("core/sim/src/logs/witness.rs", "a leader that appends no entry needs `no-noop`"),
    ("core/sim/src/session/fates.rs", "`no-noop` is the only bug that Figure 2 allows"),
    ("core/sim/src/model/bugs.rs", "has the scope in which to search for each"),
    ("core/sim/src/model/scope.rs", "a bug that treats servers differently forbids symmetry"),
    ("core/sim/src/model/state.rs", "a bug that counts old votes makes them part of a state"),
    ("www/src/simulation/bug-groups.ts", "sorts them into groups"),
    ("www/src/engine/engine.ts", "without no-ops, no leader may ever commit a safe entry"),
    ("www/src/engine/settings.ts", "shows the bug `no-noop` as a setting"),
];

/// The only files of `raft` that may use random numbers: they seed and choose the election timeouts.
const RAFT_WITH_DICE: [&str; 3] = ["start.rs", "server.rs", "state.rs"];

/// Words that the core must not contain, because they mean results that depend on the machine,
/// clocks, output, or unsafe code.
const BANNED: &str = "unsafe f32 f64 SmallRng print! println! eprint! eprintln! dbg! thread_local! \
    env! option_env! include!";

/// The parts of `std` that the core may name. None has I/O, a clock, threads or randomness.
const PURE_STD: &str = "array borrow boxed cell char cmp convert error fmt hint iter marker mem num \
    ops option ptr rc result slice str string vec \
    collections::BTreeMap collections::BTreeSet collections::BinaryHeap collections::VecDeque \
    collections::btree_map collections::btree_set collections::vec_deque \
    hash::Hash hash::Hasher sync::Arc sync::Mutex sync::OnceLock sync::PoisonError sync::RwLock \
    time::Duration";

/// Words that mark unfinished work. They are split, so that this file does not contain them.
const PROMISES: [&str; 4] = [
    concat!("TO", "DO"),
    concat!("FIX", "ME"),
    concat!("unimplemented", "!"),
    concat!("todo", "!"),
];

/// The files and folders at the top of the repository, besides files whose name begins with a dot.
const TOP: [&str; 11] = [
    "Cargo.toml",
    "Cargo.lock",
    "core",
    "wasm",
    "www",
    "tests",
    "README.md",
    "CHANGELOG.md",
    "rust-toolchain.toml",
    "rustfmt.toml",
    "tsconfig.json",
];

/// The names that the browser's binding may import from: the core, and the crates for working with
/// JavaScript.
const WASM_KNOWS: [&str; 13] = [
    "kvraft_engine",
    "kvraft_sim",
    "kvraft_debugger",
    "wasm_bindgen",
    "js_sys",
    "serde",
    "serde_wasm_bindgen",
    "tsify",
    "web_sys",
    "std",
    "crate",
    "super",
    "self",
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").canonicalize().expect("tests/ has a parent")
}

/// A source file without its comments, and its path.
struct Source {
    path: String,
    code: String,
}

impl Source {
    fn name(&self) -> &str {
        self.path.rsplit('/').next().expect("a path has a last part")
    }

    /// The top folder or file to which the file belongs.
    fn module(&self) -> &str {
        let first = self.path.split('/').next().expect("a path has a first part");
        first.strip_suffix(".rs").unwrap_or(first)
    }

    /// Its module as the code names it: `raft/log.rs` is `raft::log`, `sim/mod.rs` is `sim`. Empty
    /// for the top of a crate.
    fn module_path(&self) -> Vec<String> {
        let path = self.path.trim_end_matches(".rs").trim_end_matches("/mod");
        path.split('/').filter(|part| *part != "lib").map(str::to_owned).collect()
    }

    /// Whether it is compiled only for tests, which may use anything. So is the store's simulation.
    fn is_test(&self) -> bool {
        self.name().ends_with("tests.rs") || self.module() == "simulation"
    }

    /// The code before the unit tests, which may use anything.
    fn without_tests(&self) -> &str {
        self.code.split("#[cfg(test)]").next().unwrap_or_default()
    }
}

/// All Rust files below a folder of the repository, their paths relative to it.
fn sources(folder: &str) -> Vec<Source> {
    sources_in(folder, "rs")
}

/// All files below a folder whose names have this ending.
fn sources_in(folder: &str, ending: &str) -> Vec<Source> {
    let top = root().join(folder);
    let mut sources = Vec::new();
    let mut folders = vec![top.clone()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("the folder is there") {
            let path = entry.expect("it can be read").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == ending) {
                let text = fs::read_to_string(&path).expect("sources are UTF-8");
                let path = path.strip_prefix(&top).expect("it is below").to_string_lossy();
                let path = path.replace('\\', "/");
                sources.push(Source { path, code: without_comments(&text) });
            }
        }
    }
    assert!(!sources.is_empty(), "{folder} has sources");
    sources
}

fn without_comments(text: &str) -> String {
    let code = |line: &str| {
        let is_comment = line.trim_start().starts_with("//");
        let before = line.split(" // ").next().filter(|_| !is_comment);
        before.unwrap_or_default().to_owned()
    };
    text.lines().map(code).collect::<Vec<String>>().join("\n")
}

/// The names that follow `crate::`.
fn named_modules(code: &str) -> Vec<&str> {
    let ends = |c: char| !c.is_alphanumeric() && c != '_';
    let after = code.split("crate::").skip(1);
    after.map(|rest| rest.split(ends).next().unwrap_or_default()).collect()
}

/// The files that a TypeScript file of `www/src` imports by relative paths, as paths from that
/// folder.
fn imports(source: &Source) -> Vec<String> {
    let starts = ["from '.", "import '.", "import('."];
    let after = starts.iter().flat_map(|start| source.code.split(start).skip(1));
    let paths = after.map(|rest| format!(".{}", rest.split('\'').next().unwrap_or_default()));
    let resolved = paths.map(|path| {
        let mut parts: Vec<&str> = source.path.split('/').collect();
        parts.pop();
        for part in path.split('/').filter(|part| *part != ".") {
            if part != ".." || parts.last().is_none_or(|last| *last == "..") {
                parts.push(part);
            } else {
                parts.pop();
            }
        }
        parts.join("/")
    });
    resolved.collect()
}

/// Whether `code` contains `word` as a whole word, not as a part of a longer name.
fn contains_word(code: &str, word: &str) -> bool {
    let part = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word)
        .any(|(at, _)| !code[..at].ends_with(part) && !code[at + word.len()..].starts_with(part))
}

#[test]
fn modules_know_only_those_they_may() {
    for source in CORE[..2].iter().copied().flat_map(sources) {
        let module_path = source.module_path();
        // A file of unit tests may use anything.
        let Some(module) = module_path.first().filter(|_| !source.name().ends_with("tests.rs"))
        else {
            continue;
        };
        let (_, allowed) = ARROWS
            .iter()
            .find(|(known, _)| known == module)
            .unwrap_or_else(|| panic!("module {module} is not in the table of arrows"));
        let code = source.without_tests().replace("kvraft_engine::", "crate::");
        for named in named_modules(&code) {
            let path = &source.path;
            let ok = named == module || allowed.contains(&named);
            assert!(ok, "{path} names `{named}`; {module} may know {allowed:?}");
            let dice = module == "raft" && named == "rng";
            let ok = !dice || RAFT_WITH_DICE.contains(&source.name());
            assert!(ok, "{path} rolls dice; in raft only {RAFT_WITH_DICE:?} may");
        }
    }
}

#[test]
fn the_debugger_reads_then_checks_then_diagnoses_then_reports() {
    let position = |module: &str| DEBUGGER.split_whitespace().position(|known| known == module);
    for source in sources(CORE[2]) {
        if source.module() != "lib" && !source.name().ends_with("tests.rs") {
            let own = position(source.module()).expect("the module is in the list");
            for named in named_modules(source.without_tests()) {
                let path = &source.path;
                assert!(position(named).is_some_and(|it| it <= own), "{path} names `{named}`");
            }
            let may_see_table = ["run", "read"].contains(&source.module());
            assert!(may_see_table || !source.code.contains(".asides."), "{}", source.path);
        }
    }
}

#[test]
fn the_table_of_arrows_has_no_circle() {
    let mut known: Vec<&str> = Vec::new();
    for (module, allowed) in ARROWS {
        for other in allowed {
            assert!(known.contains(other), "{module} may know {other}, which comes later");
        }
        known.push(module);
    }
}

#[test]
fn each_module_is_in_one_crate() {
    let modules_in = |folder: &str| -> Vec<String> {
        let sources = sources(folder);
        let names: BTreeSet<&str> = sources.iter().map(Source::module).collect();
        names.into_iter().filter(|name| !["lib", "mod"].contains(name)).map(str::to_owned).collect()
    };
    assert_eq!(modules_in("core/src"), [""; 0], "kvraft-core only re-exports");
    let mut modules = [CORE[0], CORE[1]].map(modules_in).concat();
    let mut listed = ARROWS.map(|(module, _)| module);
    modules.sort();
    listed.sort_unstable();
    assert_eq!(modules, listed);
}

/// A module with its path, and the paths that its code names.
struct Module {
    path: Vec<String>,
    named: Vec<Vec<String>>,
}

impl Module {
    /// All modules of a crate, without unit tests. `raft/mod.rs` is `raft`, `raft/log.rs` is `raft::log`.
    fn all(top: &str) -> Vec<Self> {
        let is_read = |source: &Source| !source.module_path().is_empty() && !source.is_test();
        let sources: Vec<Source> = sources(top).into_iter().filter(is_read).collect();
        let known: Vec<Vec<String>> = sources.iter().map(Source::module_path).collect();
        let module = |source: &Source| {
            let (path, code) = (source.module_path(), source.without_tests());
            let mut named = named_paths(code, &path);
            if source.name() == "mod.rs" {
                named.extend(known.iter().filter(|other| names_child(code, &path, other)).cloned());
            }
            Self { path, named }
        };
        sources.iter().map(module).collect()
    }
}

fn is_in_name(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// The paths in `code` that begin with `crate` or `super`, as seen from the module `own`.
fn named_paths(code: &str, own: &[String]) -> Vec<Vec<String>> {
    let mut named = Vec::new();
    for (at, _) in code.match_indices("crate::").chain(code.match_indices("super::")) {
        // A `super::` that follows another one belongs to the path that began there.
        if code[..at].ends_with(|c| is_in_name(c) || c == ':') {
            continue;
        }
        let (mut path, mut rest) = (own.to_vec(), &code[at..]);
        while let Some((part, behind)) = rest.split_once("::")
            && part.chars().all(is_in_name)
        {
            match part {
                "crate" => path.clear(),
                "super" => drop(path.pop()),
                name => path.push(name.to_owned()),
            }
            rest = behind;
        }
        named.extend(first_names(rest).into_iter().map(|name| [&path[..], &[name]].concat()));
    }
    named
}

/// The name at the beginning of `path`, or of each path where it is a list in braces.
fn first_names(path: &str) -> Vec<String> {
    let first = |path: &str| {
        let path = path.trim_start();
        path[..path.find(|c| !is_in_name(c)).unwrap_or(path.len())].to_owned()
    };
    let Some(list) = path.strip_prefix('{') else { return vec![first(path)] };
    let list = list.split("};").next().unwrap_or_default();
    list_items(list).map(first).filter(|name| !name.is_empty()).collect()
}

/// The items of a list whose braces are removed. An inner list stays one item.
fn list_items(list: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let is_end = move |c: char| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 0
    };
    list.split(is_end).filter(|item| !item.trim().is_empty())
}

/// Whether `code`, which belongs to the folder `own`, uses the module `other` of that folder. A
/// re-exported name counts only if the code also uses it elsewhere.
fn names_child(code: &str, own: &[String], other: &[String]) -> bool {
    let Some((child, folder)) = other.split_last() else { return false };
    if folder != own {
        return false;
    }
    let prefix = format!("{child}::");
    let (exports, code): (Vec<&str>, Vec<&str>) = code
        .split_inclusive(';')
        .partition(|item| item.contains("pub use ") || item.contains(") use "));
    let code = code.concat();
    let is_used = |name: &str| !["", "as"].contains(&name) && contains_word(&code, name);
    let exported = exports.iter().filter_map(|item| item.split_once(&prefix));
    let starts = |at: usize| !code[..at].ends_with(|c| is_in_name(c) || c == ':');
    code.match_indices(&prefix).any(|(at, _)| starts(at))
        || exported.flat_map(|(_, names)| names.split(|c| !is_in_name(c))).any(is_used)
}

/// The arrows that belong to circles, or to a path between two circles.
fn circles<'a>(mut arrows: BTreeSet<(&'a str, &'a str)>) -> BTreeSet<(&'a str, &'a str)> {
    loop {
        let has_both_ends = |(from, to): &&(&str, &str)| {
            arrows.iter().any(|(_, end)| end == from) && arrows.iter().any(|(start, _)| start == to)
        };
        let inner: BTreeSet<_> = arrows.iter().filter(has_both_ends).copied().collect();
        if inner.len() == arrows.len() {
            return arrows;
        }
        arrows = inner;
    }
}

#[test]
fn files_of_a_folder_do_not_know_each_other_in_circles() {
    for top in CORE {
        assert_no_circles_in(top, None);
    }
    // In these, a `mod.rs` both calls its files and has the items that they share.
    for top in ["core/replica/src", "core/store/src", "core/cli/src", "wasm/src"] {
        assert_no_circles_in(top, Some("mod"));
    }
}

fn assert_no_circles_in(top: &str, shared: Option<&str>) {
    let modules = Module::all(top);
    let has_children = |module: &&Module| {
        modules.iter().any(|other| other.path.split_last().is_some_and(|(_, up)| up == module.path))
    };
    for folder in modules.iter().filter(has_children).map(|module| &module.path) {
        // A subfolder counts as one file. The items defined in `mod.rs` count as a file of their
        // own.
        let part = |path: &'_ [String]| {
            let inner = path.strip_prefix(&folder[..])?;
            let known = inner
                .first()
                .filter(|_| modules.iter().any(|module| module.path == path[..=folder.len()]));
            Some(known.map_or("mod", String::as_str).to_owned())
        };
        let arrows = modules.iter().flat_map(|module| {
            let named = module.named.iter().filter(|named| named.len() > folder.len());
            named.filter_map(|named| Some((part(&module.path)?, part(named)?)))
        });
        // `kv/legacy` and `kv/simulated` add their hooks to the service that calls them.
        let has_hooks = |part: &String| part == "legacy" || part == "simulated";
        let counts =
            |from: &String, to: &String| from != to && !has_hooks(from) && shared != Some(to);
        let arrows: Vec<(String, String)> = arrows.filter(|(from, to)| counts(from, to)).collect();
        let arrows = arrows.iter().map(|(from, to)| (from.as_str(), to.as_str())).collect();
        let circles = circles(arrows);
        assert!(circles.is_empty(), "{top}/{} has circles: {circles:?}", folder.join("/"));
    }
}

#[test]
fn modules_of_the_store_and_the_bindings_do_not_know_each_other_in_circles() {
    for top in ["core/replica/src", "core/store/src", "wasm/src"] {
        let sources = sources(top);
        let arrows = sources.iter().filter(|source| !source.is_test()).flat_map(|source| {
            let named = named_modules(source.without_tests()).into_iter();
            named.map(|named| (source.module(), named)).filter(|(from, to)| from != to)
        });
        assert_eq!(circles(arrows.collect()), BTreeSet::new(), "{top}");
    }
}

#[test]
fn folders_of_the_page_import_only_those_they_may() {
    for source in sources_in("www/src", "ts") {
        let path = &source.path;
        let folder = source.module();
        let found = PAGE_ARROWS.iter().find(|(known, _)| *known == folder);
        let (_, allowed) =
            found.unwrap_or_else(|| panic!("www/src/{path}: {folder} is not in the table"));
        for imported in imports(&source) {
            let (other, _) = imported.split_once('/').unwrap_or((&imported, ""));
            let ok = match other {
                ".." if folder == "glossary" => imported.ends_with("/glossary.md?raw"),
                ".." => folder == "engine" && imported.starts_with("../../wasm/"),
                _ => {
                    other == folder || allowed.split(' ').any(|may| may == other || may == imported)
                }
            };
            assert!(ok, "www/src/{path} imports {imported}; {folder} may import {allowed}");
        }
    }
}

/// The files of `www/src/simulation` that hold the state of a run, or change it.
const BEHIND_THE_RUN: &str = "simulation.ts opened-run.ts open-run.ts earlier-runs.ts replay.ts \
    changed-origin.ts time-travel.ts";

#[test]
fn the_page_reaches_the_simulator_only_through_its_run() {
    for source in sources_in("www/src", "ts").iter().filter(|it| it.module() != "simulation") {
        for imported in imports(source) {
            let name = imported.strip_prefix("simulation/").unwrap_or_default();
            let is_hidden = BEHIND_THE_RUN.split_whitespace().any(|hidden| hidden == name);
            assert!(!is_hidden, "www/src/{} imports {imported}; use SimulatedRun", source.path);
        }
    }
}

/// The files that play a run of their own, beside the reader's.
const WITH_OWN_ENGINE: &str = "lessons/experiment.ts lessons/lesson-run.ts beside/paired-runs.ts \
    beside/compare-runs.ts beside/lost-entry.ts dialogs/explore-story.ts \
    own-raft/trace/correct-run.ts";

/// The run gives out only an `EngineReader` or a `TimeCursor`, and neither can act.
#[test]
fn the_run_gives_its_engine_to_nobody() {
    let names_engine =
        |code: &str| code.split(|it: char| !it.is_alphanumeric()).any(|it| it == "Engine");
    for source in sources_in("www/src", "ts") {
        let path = source.path.as_str();
        if ["simulation/simulated-run.ts", "simulation/time-travel.ts"].contains(&path) {
            let is_member = |line: &&str| line.starts_with("  ") && !line.starts_with("   ");
            let members = source.code.lines().filter(is_member).filter(|line| !line.contains('#'));
            for line in members.filter(|line| !line.starts_with("  attach(")) {
                assert!(!names_engine(line), "www/src/{path} gives out its engine: {line}");
            }
        }
        let may = ["engine", "simulation", "i18n"].contains(&source.module())
            || WITH_OWN_ENGINE.split_whitespace().any(|own| own == path);
        assert!(
            may || !names_engine(&source.code),
            "www/src/{path} names Engine; use SimulatedRun"
        );
    }
}

#[test]
fn one_file_of_the_page_uses_the_storage_of_the_browser() {
    for source in sources_in("www/src", "ts").iter().filter(|it| it.path != "storage/browser.ts") {
        for name in ["localStorage", "sessionStorage"] {
            let path = &source.path;
            assert!(!source.code.contains(name), "www/src/{path} uses {name}; use storage/");
        }
    }
}

/// The page's tests demand a translation only for what `listed!` declares.
#[test]
fn the_words_and_rules_of_the_simulator_are_listed() {
    for source in ["core/sim/src", "wasm/src"].iter().flat_map(|folder| sources_in(folder, "rs")) {
        if ["course", "manual"].contains(&source.module()) {
            continue;
        }
        let mut list_indent = None;
        for line in source.code.lines() {
            if line.strip_suffix(");") == list_indent {
                list_indent = None;
            }
            list_indent = line.strip_suffix("listed!(").or(list_indent);
            let declares = line.contains("&Word::new(") || line.contains(": Rule =");
            assert!(list_indent.is_some() || !declares, "{}: {line}", source.path);
        }
    }
}

#[test]
fn the_folders_of_own_raft_form_layers() {
    let layer = |path: &str| {
        let name = path.strip_prefix("own-raft/")?.split('/').next()?;
        let found = OWN_RAFT_LAYERS.split(' ').position(|known| known == name);
        Some(found.unwrap_or_else(|| panic!("www/src/{path}: {name} is not in the table")))
    };
    for source in sources_in("www/src", "ts").iter().filter(|it| it.module() == "own-raft") {
        for imported in imports(source) {
            let path = &source.path;
            assert!(layer(&imported) <= layer(path), "www/src/{path} imports {imported}");
        }
    }
}

#[test]
fn the_table_of_the_page_has_no_circle() {
    let mut known: Vec<&str> = Vec::new();
    for (folder, allowed) in PAGE_ARROWS {
        for other in allowed.split_whitespace().filter_map(|other| other.split('/').next()) {
            assert!(known.contains(&other), "{folder} may import {other}, which comes later");
        }
        known.push(folder);
    }
}

#[test]
fn files_of_the_page_import_each_other_in_no_circle() {
    let sources = sources_in("www/src", "ts");
    let imports = |source: &Source| -> BTreeSet<String> { imports(source).into_iter().collect() };
    let mut left: Vec<(&str, BTreeSet<String>)> =
        sources.iter().map(|source| (source.path.as_str(), imports(source))).collect();
    // Removes files that import none of the remaining ones, until only circles are left.
    loop {
        let names: BTreeSet<&str> = left.iter().map(|(path, _)| *path).collect();
        let waits =
            |paths: &BTreeSet<String>| paths.iter().any(|path| names.contains(path.as_str()));
        let rest: Vec<_> = left.iter().filter(|(_, paths)| waits(paths)).cloned().collect();
        if rest.len() == left.len() {
            break;
        }
        left = rest;
    }
    let left: Vec<&str> = left.iter().map(|(path, _)| *path).collect();
    assert!(left.is_empty(), "some of these import each other in a circle: {left:?}");
}

#[test]
fn packages_depend_only_on_those_they_may() {
    let workspace = fs::read_to_string(root().join("Cargo.toml")).expect("it is there");
    let members = workspace.split_once("\nmembers = [").and_then(|(_, rest)| rest.split_once(']'));
    let (members, _) = members.expect("there are some");
    let members: BTreeSet<&str> = members.split('"').skip(1).step_by(2).collect();
    assert_eq!(members, PACKAGES.map(|(folder, _)| folder).into(), "every member is in the table");
    for (folder, allowed) in PACKAGES {
        let manifest = root().join(folder).join("Cargo.toml");
        let manifest = fs::read_to_string(manifest).expect("it is there");
        let named = manifest.lines().filter_map(|line| line.split_once(" = "));
        for (name, _) in named.filter(|(name, _)| name.starts_with("kvraft-")) {
            assert!(
                allowed.split(' ').any(|one| name == format!("kvraft-{one}")),
                "{folder} depends on {name}; it may on {allowed:?}"
            );
        }
    }
}

/// Code that asks for one bug has to name it, as a variant or by its id.
#[test]
fn only_rules_ask_for_bugs() {
    let names: Vec<String> = BugId::ALL
        .iter()
        .map(|bug| (bug, bug.id()))
        .flat_map(|(bug, id)| [format!("::{bug:?}"), format!("\"{id}\""), format!("'{id}'")])
        .collect();
    assert!(names.contains(&"::VoteTwice".to_owned()));
    let folders = CORE.into_iter().chain(["core/cli/src", "wasm/src"]).map(|folder| (folder, "rs"));
    let mut naming = BTreeSet::new();
    for (folder, ending) in folders.chain([("www/src", "ts")]) {
        for source in sources_in(folder, ending) {
            let is_free =
                ["rules.rs", "switches.rs", "bug.rs", "tests.rs"].contains(&source.name());
            let code = source.without_tests();
            if !is_free && source.module() != "i18n" && names.iter().any(|one| code.contains(one)) {
                naming.insert(format!("{folder}/{}", source.path));
            }
        }
    }
    assert_eq!(naming, NAME_BUGS.map(|(path, _)| path.to_owned()).into());
}

#[test]
fn the_table_of_the_papers_rules_names_functions_that_exist() {
    let read = |file: &str| {
        fs::read_to_string(root().join(format!("core/engine/src/raft/{file}.rs"))).expect(file)
    };
    let essay = read("mod");
    let table = essay.split("//! # ").find(|part| part.starts_with("From each rule"));
    let names = table.expect("it is there").split('`').filter_map(|name| name.split_once("::"));
    assert!(names.clone().count() > 30);
    for (file, function) in names {
        assert!(contains_word(&read(file), &format!("fn {function}")), "{file}::{function}");
    }
}

/// The whole paths at the beginning of `code`: `a::{b, c::D}` has `a::b` and `a::c::D`.
fn whole_paths(code: &str) -> Vec<String> {
    let code = code.trim_start();
    let (path, rest) =
        code.split_at(code.find(|c| !is_in_name(c) && c != ':').unwrap_or(code.len()));
    let Some(list) = rest.strip_prefix('{').filter(|_| path.is_empty() || path.ends_with("::"))
    else {
        return vec![path.to_owned()];
    };
    let mut depth = 1;
    let is_end = |c: char| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        depth == 0
    };
    let list = list.split(is_end).next().unwrap_or_default();
    list_items(list).flat_map(whole_paths).map(|inner| format!("{path}{inner}")).collect()
}

/// The banned words in `code`, and its paths into `std` that are not in `PURE_STD`.
fn impurities(code: &str) -> Vec<String> {
    let is_pure = |path: &String| {
        let path = format!("{path}::");
        PURE_STD.split_whitespace().any(|pure| path.starts_with(&format!("std::{pure}::")))
    };
    let starts = code.match_indices("std").filter(|(at, _)| {
        !code[..*at].ends_with(is_in_name) && !code[at + "std".len()..].starts_with(is_in_name)
    });
    let paths = starts.flat_map(|(at, _)| whole_paths(&code[at..])).filter(|path| !is_pure(path));
    let words = BANNED.split_whitespace().filter(|word| contains_word(code, word));
    paths.chain(words.map(str::to_owned)).collect()
}

#[test]
fn the_core_has_no_io_no_clock_and_nothing_that_differs_between_runs() {
    for folder in CORE.into_iter().chain(["core/src"]) {
        for source in sources(folder) {
            assert_eq!(impurities(&source.code), [""; 0], "in {folder}/{}", source.path);
        }
    }
}

#[test]
fn each_way_to_leave_the_pure_parts_of_std_is_found() {
    for (code, found) in [
        ("std::fs::read_to_string(name)", "std::fs::read_to_string"),
        ("::std::net::TcpListener::bind(a)", "std::net::TcpListener::bind"),
        ("std::time::UNIX_EPOCH.elapsed()", "std::time::UNIX_EPOCH"),
        ("use std::{fmt, sync::{Arc, mpsc}, mem};", "std::sync::mpsc"),
        ("use std::time::{self, Duration};", "std::time::self"),
        ("use std::time::*;", "std::time::"),
        ("use std::collections::HashMap as Map;", "std::collections::HashMap"),
        ("use std::hash::{\n    Hash,\n    RandomState,\n};", "std::hash::RandomState"),
        ("use std as system;", "std"),
        ("eprintln!(\"{text}\");", "eprintln!"),
        ("use std::fmt::{self, Write as _}; let stdout = my_std;", ""),
        ("impl<T> Canonical for std::sync::Arc<T> {", ""),
        ("impl std::error::Error for Refusal {}", ""),
        ("if let std::cmp::Ordering::Less = order { std::mem::take(a) }", ""),
    ] {
        assert_eq!(impurities(code).join(" "), found, "{code}");
    }
}

/// A package with these features alone, its dependencies, and theirs.
fn compiled_for(package: &str, features: &str) -> BTreeSet<String> {
    let output = Command::new(env!("CARGO"))
        .args(["tree", "--locked", "--edges=no-dev", "--prefix=none", "--no-default-features"])
        .args(["--package", package, "--features", features, "--depth=2", "--no-dedupe"])
        .output()
        .expect("cargo is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8_lossy(&output.stdout);
    tree.lines().filter_map(|line| Some(line.split_once(' ')?.0.to_owned())).collect()
}

#[test]
fn the_core_depends_on_nothing_but_what_is_asked_for() {
    let list = |features| Vec::from_iter(compiled_for("kvraft-core", features)).join(" ");
    let ours = "kvraft-core kvraft-debugger kvraft-engine kvraft-sim";
    assert_eq!(list(""), "kvraft-core kvraft-engine");
    assert_eq!(list("lab"), "kvraft-core kvraft-engine kvraft-sim strsim");
    assert_eq!(list("serde"), "kvraft-core kvraft-engine serde");
    assert_eq!(
        list("json"),
        format!("anstream base64 {ours} serde_core serde_json serde_json_borrow strsim")
    );
}

#[test]
fn only_the_command_of_the_store_needs_a_command_line_and_http() {
    for name in ["clap", "rustyline", "hyper"] {
        let has_it = |features| compiled_for("kvraft-store", features).contains(name);
        assert_eq!(["", "command"].map(has_it), [false, true], "{name}");
    }
}

#[test]
fn the_replica_knows_neither_keys_nor_http() {
    let compiled = compiled_for("kvraft-replica", "");
    assert!(
        ["clap", "hyper", "kvraft-store", "kvraft-sim"].iter().all(|it| !compiled.contains(*it))
    );
    for source in sources("core/replica/src").iter().filter(|source| !source.is_test()) {
        assert!(!source.without_tests().contains("kv::"), "{}", source.path);
    }
}

#[test]
fn only_benchmarks_compile_other_libraries_of_consensus() {
    let compiled = compiled_for("kvraft-peers", "");
    assert!(["raft", "omnipaxos"].iter().all(|name| !compiled.contains(*name)));
}

#[test]
fn only_the_module_of_the_tools_has_the_debugger() {
    let has_it = |features| compiled_for("kvraft-wasm", features).contains("kvraft-debugger");
    assert_eq!(["session", "manual", "tools"].map(has_it), [false, false, true]);
}

#[test]
fn the_binding_knows_only_the_core_and_javascript() {
    for source in sources("wasm/src") {
        let uses = source.code.lines().map(str::trim_start);
        let uses = uses.map(|line| line.strip_prefix("pub ").unwrap_or(line));
        for line in uses.filter_map(|line| line.strip_prefix("use ")) {
            let root = line.split([':', ';', ' ']).next().unwrap_or_default();
            assert!(WASM_KNOWS.contains(&root), "wasm/src/{} uses `{root}`", source.path);
        }
    }
}

/// The files that git knows; `arguments` can add files that are not committed yet.
fn files(arguments: &[&str]) -> Vec<String> {
    let output = Command::new("git")
        .arg("-C")
        .arg(root())
        .arg("ls-files")
        .args(arguments)
        .output()
        .expect("git is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect()
}

#[test]
fn nothing_is_promised_instead_of_done() {
    let all = ["--cached", "--others", "--exclude-standard", "core", "wasm", "tests", "www/src"];
    for file in files(&all) {
        // A file may be deleted but still be known to git, or may not be a text.
        let Ok(text) = fs::read_to_string(root().join(&file)) else { continue };
        for word in PROMISES {
            assert!(!contains_word(&text, word), "{file}: {word}");
        }
    }
}

#[test]
fn the_top_of_the_repository_is_tidy() {
    for file in files(&[]) {
        let top = file.split('/').next().unwrap_or_default();
        let known = TOP.contains(&top) || top.starts_with('.') || top.starts_with("LICENSE-");
        assert!(known, "{top} should not stand at the top");
    }
}

/// Editors, backups and `.dockerignore` leave out folders with these names.
#[test]
fn no_folder_of_sources_is_named_like_build_output() {
    for file in files(&[]) {
        let is_output = |part| ["target", "dist", "node_modules"].contains(&part);
        assert!(!file.split('/').any(is_output), "{file}");
    }
}
