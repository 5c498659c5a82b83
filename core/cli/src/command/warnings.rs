//! Warnings about arguments that are valid, but probably not what the user means.

use clap::ArgMatches;

/// The verbs in which no flag means the standard input.
const OF_SERVERS: [&str; 4] = ["client", "cluster", "restore", "serve"];

/// The flags of other verbs that name a file or a folder to write.
const WRITTEN: [&str; 3] = ["out", "export", "for_ta"];

pub fn of(matches: &ArgMatches) -> Vec<String> {
    let Some((verb, matches)) = matches.subcommand() else { return Vec::new() };
    dash(verb, matches).into_iter().collect()
}

fn values<'a>(matches: &'a ArgMatches, id: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let all = matches.try_get_raw(id).ok().flatten().into_iter().flatten();
    all.filter_map(|value| value.to_str())
}

fn dash(verb: &str, matches: &ArgMatches) -> Option<String> {
    let words: Vec<&str> = values(matches, "words").collect();
    let has_value = kvraft_store::piped_value(&words).is_some();
    let is_literal = |id: &&str| {
        (OF_SERVERS.contains(&verb) && !(has_value && *id == "words")) || WRITTEN.contains(id)
    };
    let mut ids = matches.ids().map(clap::Id::as_str).filter(is_literal);
    ids.any(|id| values(matches, id).any(|value| value == "-")).then(|| {
        "`-` is taken as it is here: it does not mean the standard input or output.".to_owned()
    })
}
