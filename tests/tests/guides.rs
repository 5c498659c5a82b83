//! Checks the manual in `www/docs` against the program: the files, lines, conditions and commands
//! in it are valid, and its lists are complete.

use kvraft_core::scenario::Scenario;
use kvraft_core::types::NodeId;
use kvraft_debugger::hunt::Fault;
use kvraft_sim::console;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const LANGUAGES: [&str; 2] = ["en", "zh-CN"];

/// The pages for users, which exist in both languages.
fn pages() -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/docs/zh-CN");
    let files = fs::read_dir(folder).expect("the manual is there");
    files.map(|file| file.expect("it can be read").file_name().to_string_lossy().into()).collect()
}

fn guide(language: &str, name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/docs");
    fs::read_to_string(folder.join(language).join(name)).expect("the guide is there")
}

/// The code blocks that are marked with a language.
fn blocks<'a>(guide: &'a str, language: &str) -> Vec<&'a str> {
    let fence = format!("```{language}\n");
    guide.split(&fence).skip(1).filter_map(|rest| rest.split("```").next()).collect()
}

fn file(name: &str, content: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).expect("it can be written");
    path
}

fn lab(verb: &str, file: &Path) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kvraft-lab")).arg(verb).arg(file).output().expect("it runs")
}

#[test]
fn the_story_of_the_teachers_comes_out_as_told() {
    for language in LANGUAGES {
        let guide = guide(language, "authoring.md");
        let [story, step] = blocks(&guide, "json")[..] else { panic!("a scenario and a step") };
        let mut story: Value = serde_json::from_str(story).expect("it is JSON");
        let step = serde_json::from_str(step).expect("it is JSON");
        story["steps"].as_array_mut().expect("it has steps").push(step);
        let output = lab("run", &file(&format!("guide-{language}.json"), &story.to_string()));
        let told = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success(), "{told}{}", String::from_utf8_lossy(&output.stderr));
    }
}

#[test]
fn the_history_of_the_students_is_judged() {
    for language in LANGUAGES {
        let guide = guide(language, "histories.md");
        let histories = blocks(&guide, "json");
        assert_eq!(histories.len(), 1);
        let output = lab("check", &file(&format!("guide-{language}.jsonl"), histories[0]));
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        // The check must not pass if the second client had read another value.
        let wrong = histories[0].replace(r#"{"value":"a"}"#, r#"{"value":"b"}"#);
        assert_ne!(wrong, histories[0]);
        let output = lab("check", &file(&format!("guide-{language}-wrong.jsonl"), &wrong));
        // Only a first value of the key explains that.
        assert_eq!(output.status.code(), Some(2));
    }
}

/// Both languages have the same chapters and the same examples.
#[test]
fn the_guides_are_the_same_in_both_languages() {
    for name in pages() {
        let [english, chinese] = LANGUAGES.map(|language| guide(language, &name));
        let shape = |guide: &str| -> Vec<String> {
            let is_shape = |line: &&str| {
                // The Chinese reference translates the Markdown that the English one copies.
                let is_code = line.starts_with("<!-- copy: ") && !line.contains(".md ");
                is_code || line.starts_with("<kvraft-lab") || line.starts_with("## ")
            };
            // A tag is the same in both languages and compared as a whole. Titles and stories are
            // translated, so only the kind of line counts.
            let kind = |line: &str| {
                let is_tag = line.starts_with('<') && !line.contains(" story=");
                if is_tag { line } else { line.split(' ').next().unwrap_or_default() }.to_owned()
            };
            guide.lines().filter(is_shape).map(kind).collect()
        };
        assert_eq!(shape(&english), shape(&chinese), "{name}");
        assert_eq!(blocks(&english, "console"), blocks(&chinese, "console"), "{name}");
        let targets = |guide: &str, begin: &str| {
            let links = guide.split(begin).skip(1);
            let mut all: Vec<String> =
                links.filter_map(|rest| rest.split(')').next()).map(str::to_owned).collect();
            all.sort_unstable();
            all
        };
        // The links to scenarios, and those to the Rust reference.
        for begin in ["](../../../core/cli/gallery/scenarios/", " \"rust:"] {
            assert_eq!(targets(&english, begin), targets(&chinese, begin), "{name}: {begin}");
        }
    }
}

/// The readmes and all pages of the manual, by their paths.
fn texts_for_people() -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut paths = vec![PathBuf::from("README.md"), PathBuf::from("core/cli/README.md")];
    for language in LANGUAGES {
        let folder = Path::new("www/docs").join(language);
        let files = fs::read_dir(root.join(&folder)).expect("the manual is there");
        paths.extend(files.map(|file| folder.join(file.expect("it can be read").file_name())));
    }
    let read = |path: PathBuf| {
        let text = fs::read_to_string(root.join(&path)).expect("it is there");
        (path, text)
    };
    paths.into_iter().map(read).collect()
}

#[test]
fn each_text_says_how_the_command_is_installed() {
    let line = "\ncargo install --locked --path core/cli";
    // A reader who starts with one of these pages needs no other page first.
    let first = ["core/cli/README.md", "install.md"];
    for (path, text) in texts_for_people() {
        let says_it = text.contains(line);
        assert!(says_it || !first.iter().any(|name| path.ends_with(name)), "{}", path.display());
    }
}

#[test]
fn every_command_that_is_named_exists() {
    let mut verbs = BTreeSet::new();
    for (path, text) in texts_for_people() {
        for begin in ["`kvraft-lab ", "\nkvraft-lab "] {
            // `kvraft-lab --version` names no command.
            for rest in text.split(begin).skip(1).filter(|rest| !rest.starts_with("--")) {
                let ends = |c: char| !c.is_ascii_lowercase();
                let verb = rest.split(ends).next().unwrap_or_default().to_owned();
                verbs.insert((verb, path.clone()));
            }
        }
    }
    assert!(verbs.len() > 20, "{verbs:?}");
    for (verb, path) in verbs {
        let output = lab("help", Path::new(&verb));
        assert!(output.status.success(), "{}: kvraft-lab {verb}", path.display());
    }
}

/// The texts that are marked as code.
fn code_in(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The chapters of a page, without the text before the first one.
fn chapters(page: &str) -> Vec<&str> {
    page.split("\n## ").skip(1).collect()
}

#[test]
fn every_line_in_the_guide_to_actions_is_understood() {
    for language in LANGUAGES {
        let guide = guide(language, "command.md");
        let actions = chapters(&guide).pop().expect("the action language is the last chapter");
        let chapters: Vec<&str> = actions.split("\n### ").skip(1).collect();
        // The last two chapters describe the page's own commands, and alternative spellings.
        let (ours, _) = chapters.split_last_chunk::<2>().expect("there are more");
        let mut verbs = BTreeSet::new();
        for row in ours.iter().flat_map(|chapter| chapter.lines()) {
            let Some(line) = row.strip_prefix("| `").and_then(|row| row.split("` | ").next())
            else {
                continue;
            };
            for line in line.split("` · `") {
                let line = line.replace("\\|", "|");
                let action = console::parse(&line, Some(NodeId(3)));
                assert!(action.is_ok(), "{language}: {line}: {action:?}");
                verbs.extend(line.split(' ').map(str::to_owned));
            }
        }
        for (verb, _) in console::VERBS {
            assert!(verbs.contains(*verb), "{language}: `{verb}` is missing");
        }
    }
}

#[test]
fn every_condition_in_the_guide_to_scenarios_is_understood() {
    for language in LANGUAGES {
        let guide = guide(language, "authoring.md");
        let chapters = chapters(&guide);
        let conditions = chapters.iter().flat_map(|chapter| chapter.lines());
        let conditions = conditions.filter(|row| row.starts_with("| `{")).flat_map(code_in);
        let mut seen = 0;
        for condition in conditions.filter(|code| code.starts_with('{') && !code.contains('…')) {
            let file =
                format!(r#"{{ "format": 1, "steps": [{{ "when": {condition}, "do": "heal" }}] }}"#);
            let scenario = Scenario::from_json(&file);
            assert!(scenario.is_ok(), "{language}: {condition}: {scenario:?}");
            seen += 1;
        }
        assert!(seen > 20, "{seen}");
    }
}

#[test]
fn the_guide_to_the_hunt_lists_each_fault_in_its_class() {
    let all = Fault::ALL.iter().map(|fault| (fault.class().name(), fault.name()));
    let all: Vec<(&str, &str)> = all.collect();
    for language in LANGUAGES {
        let guide = guide(language, "hunt-reference.md");
        let rows = guide.lines().skip_while(|line| !line.starts_with("| `network`"));
        let mut class = "";
        let mut listed = Vec::new();
        for row in rows.take_while(|line| line.starts_with('|')) {
            // Only the first row of a class names it.
            let mut cells = row.split('|').skip(1).map(|cell| code_in(cell).next());
            class = cells.next().flatten().unwrap_or(class);
            listed.push((class, cells.next().flatten().unwrap_or_default()));
        }
        assert_eq!(listed, all, "{language}");
    }
}

#[test]
fn the_changelog_and_the_page_have_the_version_of_the_crates() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |path| fs::read_to_string(root.join(path)).expect("it is there");
    let version = env!("CARGO_PKG_VERSION");
    assert!(chapters(&read("CHANGELOG.md"))[0].starts_with(&format!("{version}\n")));
    assert!(read("www/package.json").contains(&format!(r#""version": "{version}""#)));
}
