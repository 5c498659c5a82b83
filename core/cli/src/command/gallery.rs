//! `kvraft-lab gallery`: the scenarios included in the command.

use super::{say, say_verbatim, unreadable};
use crate::gallery::{ALL, text_of};
use serde_json::{Value, json};
use std::process::ExitCode;

/// List the scenarios included in the command, or print one as a file to start from.
///
/// Their names are accepted wherever a scenario file is.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab gallery\n  \
    kvraft-lab gallery figure-8 > my-scenario.json")]
pub struct Arguments {
    /// Print this scenario.
    name: Option<String>,
    /// Print the list as JSON.
    #[arg(long, conflicts_with = "name")]
    json: bool,
}

/// Prints the list or the scenario.
pub fn run(arguments: &Arguments) -> ExitCode {
    if let Some(name) = &arguments.name {
        let Some(text) = text_of(name) else {
            let instead = nearest(name)
                .map_or("`kvraft-lab gallery` lists them".to_owned(), |known| {
                    format!("did you mean `{known}`?")
                });
            return unreadable(&format!(
                "{name}: the gallery has no scenario of this name; {instead}"
            ));
        };
        say_verbatim(text);
        return ExitCode::SUCCESS;
    }
    let stories = ALL.iter().map(|(name, text)| (*name, title(text)));
    if arguments.json {
        let list = stories.map(|(name, title)| json!({ "name": name, "title": title }));
        say(&list.collect::<Value>().to_string());
    } else {
        let width = ALL.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
        stories.for_each(|(name, title)| say(&format!("{name:width$}  {title}")));
    }
    ExitCode::SUCCESS
}

fn title(text: &str) -> String {
    let file: Value = serde_json::from_str(text).expect("a test reads every file");
    file["title"]["en"].as_str().unwrap_or_default().to_owned()
}

/// The name with the smallest difference, if that is small enough. The folder and `.json` do not
/// count.
pub fn nearest(name: &str) -> Option<&'static str> {
    let last = |name: &'_ str| name.rsplit(['/', '\\']).next().unwrap_or_default().to_lowercase();
    let wanted = last(name.trim_end_matches(".json"));
    let likeness = |known: &str| strsim::normalized_levenshtein(&wanted, &last(known));
    let all = ALL.iter().map(|(known, _)| (likeness(known), *known));
    let (likeness, known) = all.max_by(|(a, _), (b, _)| a.total_cmp(b))?;
    (0.6 <= likeness).then_some(known)
}
