//! Tips for arguments that lack the command, the flag or the `--` before them.

use clap::Command;
use clap::error::{ContextKind, ErrorKind};
use std::path::{Path, PathBuf};

/// The tip for a word that looks like a part of a test's name, such as `3B` or `TestBackup`, and is
/// no file or folder.
pub fn for_test_name(word: &Path) -> Option<String> {
    let name = word.to_str().filter(|_| !word.exists())?;
    let is_name = name.starts_with(|c: char| c.is_ascii_digit() || c.is_ascii_uppercase())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "_,".contains(c));
    is_name.then(|| format!("To choose tests by their name, use `--test {name}`."))
}

/// The whole message for a command of `client` in the place of a verb, such as `kvraft-lab put x 1`.
pub fn for_client_verb(words: &[String], error: &clap::Error) -> Option<String> {
    let verb = error.get(ContextKind::InvalidSubcommand)?.to_string();
    let is_known = verb != "exit" && kvraft_store::CLIENT_VERBS.contains(&verb.as_str());
    let at = words.iter().position(|word| is_known && *word == verb)?;
    let line = shlex::try_join(words[at..].iter().map(String::as_str)).ok()?;
    Some(format!("`{verb}` is a command of `client`. Use: kvraft-lab client {line}"))
}

/// The whole message for a flag in the manner of `go test`, such as `-run 3B`, of which clap sees
/// only `-r`.
pub fn for_go_flag(command: &Command, words: &[String], error: &clap::Error) -> Option<String> {
    let refused = error.get(ContextKind::InvalidArg)?.to_string();
    let is_unknown = error.kind() == ErrorKind::UnknownArgument && refused.starts_with('-');
    let at = words.iter().position(|word| is_unknown && word.starts_with(&refused))?;
    let verb = words[..at].iter().skip(1).find_map(|word| command.find_subcommand(word))?;
    let has = |long| verb.get_arguments().any(|it| it.get_long() == Some(long));
    let next = words.get(at + 1).map_or("VALUE", String::as_str);
    let (flag, value) = words[at].split_once('=').unwrap_or((&words[at], next));
    let value = shlex::try_quote(value).ok()?;
    let tip = match flag.trim_start_matches('-') {
        name if has(name) => format!("Write it with two dashes: `--{name}`."),
        _ if !has("go-flag") => return None,
        "run" => format!("To choose tests by their name, use `kvraft-lab test --test {value}`."),
        "count" if has("seeds") => format!("For several runs, use `--seeds {value}`."),
        name @ ("race" | "v" | "failfast") => format!("To pass it to Go, use `--go-flag=-{name}`."),
        name @ ("timeout" | "tags") => {
            format!("To pass it to Go, use `--go-flag=-{name}={value}`.")
        }
        _ => return None,
    };
    Some(format!("Unknown option `{flag}`. {tip}"))
}

/// The tip for the `words` that `command` has refused with `error`, if their meaning is plain.
pub fn for_error(command: Command, words: &[String], error: &clap::Error) -> Option<String> {
    let refused = if error.kind() == ErrorKind::UnknownArgument {
        error.get(ContextKind::InvalidArg)?.to_string()
    } else {
        "--".to_owned()
    };
    let (accepted, rest) = words.split_at(words.iter().position(|word| *word == refused)?);
    let matches = command.try_get_matches_from(accepted).ok()?;
    let (verb, matches) = matches.subcommand()?;
    let target = matches.try_get_one::<PathBuf>("target").ok()??;
    let test_name = || for_test_name(target).or_else(|| for_test_name(Path::new(&refused)));
    let is_program = !target.is_dir() && target.extension().is_none_or(|it| it != "wasm");
    (verb == "test").then(test_name).flatten().or_else(|| {
        // A long flag is more likely one of ours, misspelt or not.
        let count = rest.iter().take_while(|word| !word.starts_with("--")).count();
        let program = format!("{} {}", target.display(), rest[..count].join(" "));
        (is_program && count > 0)
            .then(|| format!("A program goes last, after `--`, as in `-- {program}`."))
    })
}
