//! Lines about servers that have names of their own, as in the logs `S0: 1 1; S1: 1` or `(a) 1 1; (b) 1`.
//! Files and programs always count servers from 1.

use super::error::ParseError;
use super::reader::Reader;
use super::typed::{LEADER, spellings};
use super::words::split;
use kvraft_engine::types::NodeId;

/// Turns `crash S0` into `crash 1`.
pub fn with_ids(line: &str, names: &[String]) -> Result<String, ParseError> {
    let id = |NodeId(id)| id.to_string();
    respelt(line, names, &id).or_else(|error| {
        spellings(line).iter().find_map(|line| respelt(line, names, &id).ok()).ok_or(error)
    })
}

/// Turns `crash 1` into `crash S0`. A line that is no action stays as it is.
pub fn with_names(line: &str, names: &[String]) -> String {
    let name = |server: NodeId| {
        let name = (server.0 as usize).checked_sub(1).and_then(|at| names.get(at));
        name.cloned().unwrap_or_else(|| server.to_string())
    };
    respelt(line, &[], &name).unwrap_or_else(|_| line.to_owned())
}

fn respelt(
    line: &str,
    names: &[String],
    spell: &dyn Fn(NodeId) -> String,
) -> Result<String, ParseError> {
    let words = split(line)?;
    let mut reader = Reader::new(&words, line.trim_end().chars().count() + 1, LEADER);
    (reader.names, reader.servers) = (names, Some(Vec::new()));
    reader.action().map_err(|error| *error)?;
    let (mut chars, mut all, mut next) = (line.chars(), String::new(), 1);
    for (column, length, server) in reader.servers.unwrap_or_default() {
        all.extend(chars.by_ref().take(column.saturating_sub(next)));
        let length = length + if chars.as_str().starts_with('"') { 2 } else { 0 };
        chars.nth(length.saturating_sub(1));
        all.push_str(&spell(server));
        next = column + length;
    }
    Ok(all + chars.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_servers_of_a_line_change() {
        let names = ["S0", "S1", "(c)"].map(String::from);
        for (typed, plain, shown) in [
            ("crash S0", "crash 1", "crash S0"),
            ("crash 1 # 键", "crash 2 # 键", "crash S1 # 键"),
            ("put S0 S1 @s1", "put S0 S1 @2", "put S0 S1 @S1"),
            ("partition c \"0\" | S1", "partition 3 1 | 2", "partition (c) S0 | S1"),
            ("cut (c) c1", "cut 3 c1", "cut (c) c1"),
            ("members S0, S1", "members 1 2", "members S0 S1"),
            ("timeout leader", "timeout leader", "timeout leader"),
        ] {
            let found = with_ids(typed, &names).expect(typed);
            assert_eq!(found.split_whitespace().collect::<Vec<_>>().join(" "), plain);
            assert_eq!(with_names(plain, &names), shown);
        }
        let error = with_ids("crash S2", &names).expect_err("the third server is (c)");
        assert!(error.to_string().contains("as in the logs"), "{error}");
    }
}
