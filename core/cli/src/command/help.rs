//! The first page of the help, and the completions for shells.

use super::say_lines;
use clap::Command;
use clap_complete::Shell;
use std::fmt::Write;
use std::process::ExitCode;

/// A title, commands with a line for each, and examples.
type Group = (&'static str, &'static [(&'static str, &'static str)], &'static [&'static str]);

const GROUPS: [Group; 3] = [
    (
        "The simulator",
        &[
            ("run", "Play a scenario, and print its narration"),
            ("gallery", "List the scenarios, or print one"),
            ("logs", "Say whether typed logs can arise, and which entries are safe"),
            ("lab", "Run the course's key/value tests on our Raft"),
            ("explore", "Run random clusters with random faults"),
            ("exhaust", "Visit every state of a small cluster"),
            ("shrink", "Reduce a failing run to its shortest form"),
            ("merge", "Combine the results of several explorations"),
            ("trace", "Export a run for TLA+ or ShiViz"),
            ("digest", "Print hashes that show whether runs are the same on two machines"),
            ("schema", "Print the JSON Schema of scenario files"),
        ],
        &["run figure-8", "explore --seeds v5:0..1000"],
    ),
    (
        "Your Raft",
        &[
            ("hunt", "Fuzz it: search for a run that breaks it"),
            ("test", "Run the course's tests on it in virtual time, and check every step"),
            ("replay", "Play a finding or a failed test again, or a seed of `explore`"),
            ("check", "Read a trace, the log of a failed test, or a client history"),
            ("explain", "Explain the code of a finding, or list all codes"),
            ("node", "Print a program to start from, in one of six languages"),
            ("tap", "Print the tap, which hunts and tests with nothing but Go"),
        ],
        &[
            "hunt                        (in your Go lab)",
            "hunt -- python3 raft.py     (any language)",
            "replay kvraft-hunt/1-conflict.jsonl",
        ],
    ),
    (
        "Real servers",
        &[
            ("cluster", "Start servers on this machine"),
            ("serve", "Start one server of a configuration file"),
            ("client", "Put, get and list keys, take a backup, or change the members"),
            ("restore", "Make a new cluster from a backup, or from the folders that are left"),
        ],
        &["cluster", "client put color green"],
    ),
];

/// The commands that print in colour.
const COLOURED: [&str; 5] = ["hunt", "test", "replay", "check", "explain"];

/// Every command takes `--color`. Only those in which it has an effect list it.
pub fn with_colour_flag(command: Command) -> Command {
    let hidden = command.get_arguments().find(|it| it.get_id() == "color");
    let listed = hidden.expect("it is a global flag").clone().hide(false).help_heading(None);
    COLOURED.iter().fold(command, |all, name| all.mut_subcommand(name, |it| it.arg(&listed)))
}

/// Clap has no groups of commands.
pub fn template() -> String {
    let styles = clap::builder::Styles::default();
    let (head, name) = (styles.get_header(), styles.get_literal());
    let mut text = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    for (title, commands, examples) in GROUPS {
        let _ = writeln!(text, "\n{head}{title}:{head:#}");
        for (command, about) in commands {
            let _ = writeln!(text, "  {name}{command:9}{name:#}{about}");
        }
        for example in examples {
            let _ = writeln!(text, "    $ kvraft-lab {example}");
        }
    }
    format!(
        "{text}\n`kvraft-lab help COMMAND` explains a command.\n\
         `kvraft-lab completions SHELL` completes commands in your shell.\n\n\
         {head}Options:{head:#}\n{{options}}{{after-help}}"
    )
}

/// Print the completions for a shell.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  \
    source <(kvraft-lab completions bash)      in ~/.bashrc; likewise for zsh\n  \
    kvraft-lab completions fish | source       in config.fish")]
pub struct Completions {
    shell: Shell,
}

pub fn complete(arguments: &Completions, mut command: Command) -> ExitCode {
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut command, "kvraft-lab", &mut script);
    say_lines(String::from_utf8_lossy(&script).lines());
    ExitCode::SUCCESS
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    #[test]
    fn every_visible_command_is_in_a_group() {
        let command = crate::command::command();
        let visible = command.get_subcommands().filter(|it| !it.is_hide_set());
        let grouped = super::GROUPS.iter().flat_map(|group| group.1).map(|(name, _)| *name);
        assert_eq!(
            visible.map(clap::Command::get_name).collect::<BTreeSet<_>>(),
            grouped.chain(["completions"]).collect()
        );
        command.debug_assert();
    }

    #[test]
    fn every_help_fits_a_terminal_and_has_an_example_that_is_accepted() {
        let help = |words: [&str; 2]| {
            let words = ["kvraft-lab"].into_iter().chain(words);
            crate::command::command().try_get_matches_from(words).expect_err("help").to_string()
        };
        let verbs = super::GROUPS.iter().flat_map(|group| group.1).map(|(name, _)| *name);
        for verb in verbs.chain(["completions", "--help"]) {
            for text in [help([verb, "-h"]), help([verb, "--help"])] {
                assert_eq!(text.lines().find(|it| it.chars().count() > 80), None, "{verb}");
                assert_eq!(text.contains("--color"), super::COLOURED.contains(&verb), "{verb}");
                let (_, examples) = text.split_once("Example").unwrap_or_default();
                let named = format!("kvraft-lab {verb}");
                assert!(verb == "--help" || examples.contains(&named), "{verb}");
                for line in examples.lines().filter_map(|it| it.strip_prefix("  kvraft-lab ")) {
                    let line = line.split("  ").flat_map(|it| it.split(['>', '|'])).next();
                    let words = shlex::split(&format!("kvraft-lab {}", line.unwrap_or_default()));
                    let parsed =
                        crate::command::command().try_get_matches_from(words.expect("words"));
                    assert!(parsed.is_ok(), "{line:?}: {parsed:?}");
                }
            }
        }
    }
}
