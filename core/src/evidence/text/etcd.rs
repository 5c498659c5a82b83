//! The words of etcd's Raft, which TiKV, TinyKV and many ports share: `3 became leader at term 2`.

use super::meaning::{Event, Meaning};
use crate::evidence::file::SERVERS_MAX;
use crate::evidence::record::Role;

/// Whether a line is one that only etcd's Raft prints.
pub(super) fn is_typical(line: &str) -> bool {
    line.contains(" at term ") && line.contains(" Msg")
        || line.contains(" is starting a new election at term ")
}

/// The ids that are too long to be the number of a server. They count from 1 as they occur.
#[derive(Default)]
pub(super) struct Ids(Vec<u64>);

impl Ids {
    fn number(&mut self, word: &str) -> Option<i64> {
        let id = u64::from_str_radix(word, 16).ok()?;
        if word.len() < 8 {
            return word.parse().ok();
        }
        if !self.0.contains(&id) && self.0.len() < SERVERS_MAX as usize {
            self.0.push(id);
        }
        (1..).zip(&self.0).find(|(_, known)| **known == id).map(|(number, _)| number)
    }

    /// The meaning of a line that has an id, a verb and `at term`.
    pub(super) fn read(&mut self, line: &str) -> Option<Meaning> {
        let (text, term) = line.split_once(" at term ")?;
        let term: u32 = term.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
        // `[logterm: 1, index: 3]` may come between the id and the verb.
        let outside = text.split('[').map(|part| part.rsplit(']').next().unwrap_or(part));
        let words: Vec<&str> = outside
            .flat_map(|part| part.split([' ', '\t', '"']))
            .filter(|word| !word.is_empty())
            .collect();
        let verbs =
            ["became", "cast", "sent", "received", "rejected", "is", "elected", "lost", "changed"];
        let verb = words.iter().rposition(|word| verbs.contains(word))?;
        let server = self.number(words[verb.checked_sub(1)?])?;
        let event = match words[verb..] {
            ["became", "leader"] => Some(Event::Role(Role::Leader)),
            ["became", "candidate"] => Some(Event::Role(Role::Candidate)),
            ["became", "follower"] => Some(Event::Role(Role::Follower)),
            ["cast", "MsgVote" | "MsgRequestVote", "for", peer] => {
                self.number(peer).map(Event::Vote)
            }
            _ => None,
        };
        let is_sure = matches!(event, Some(Event::Role(Role::Leader) | Event::Vote(_)));
        Some(Meaning {
            server: Some(server),
            term: Some(term.into()),
            event,
            is_sure,
            ..Meaning::default()
        })
    }
}
