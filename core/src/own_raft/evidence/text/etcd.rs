//! The words of etcd's Raft, which TiKV, TinyKV and many ports share: `3 became leader at term 2`.

use super::meaning::{Event, Meaning};
use crate::evidence::file::SERVERS_MAX;
use crate::evidence::record::Role;

/// Whether a line is one that only etcd's Raft prints.
pub(super) fn is_typical(line: &str) -> bool {
    line.contains(" at term ") && line.contains(" Msg")
        || line.contains(" is starting a new election at term ")
        || has_own_id(line)
}

/// Whether a line is a change of role with an id as real servers have it, and no lab.
pub(super) fn has_own_id(line: &str) -> bool {
    let is_own = |phrase: Phrase<'_>| phrase.id.len() >= 8 || field(line, "raft_id").is_some();
    line.contains("became ") && Phrase::of(line).is_some_and(is_own)
}

/// Whether a line is a change of role in etcd's words. A student may well choose the same ones.
pub(super) fn is_change_of_role(line: &str) -> bool {
    let is_bare = |phrase: Phrase<'_>| !phrase.before.ends_with(char::is_lowercase);
    line.contains("became ") && Phrase::of(line).is_some_and(is_bare)
}

/// A line that has an id, a verb and `at term`.
struct Phrase<'a> {
    /// The word before the id.
    before: &'a str,
    id: &'a str,
    /// The words from the verb to `at term`.
    words: Vec<&'a str>,
    term: u32,
}

impl<'a> Phrase<'a> {
    fn of(line: &'a str) -> Option<Self> {
        let (text, term) = line.split_once(" at term ")?;
        let term = term.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
        // TiKV puts the message between `["` and `"]`, and the id into a field after it.
        let named = field(line, "raft_id");
        let text = named.and(text.rsplit_once("[\"")).map_or(text, |(_, message)| message);
        // `[logterm: 1, index: 3]` may come between the id and the verb.
        let outside = text.split('[').map(|part| part.rsplit(']').next().unwrap_or(part));
        let mut words: Vec<&str> = outside
            .flat_map(|part| part.split([' ', '\t', '"']))
            .filter(|word| !word.is_empty())
            .collect();
        let verbs =
            ["became", "cast", "sent", "received", "rejected", "is", "elected", "lost", "changed"];
        let own = words.split_off(words.iter().rposition(|word| verbs.contains(word))?);
        let id = named.or_else(|| words.pop()).filter(|id| is_id(id))?;
        Some(Self { before: words.pop().unwrap_or_default(), id, words: own, term })
    }
}

fn is_id(word: &str) -> bool {
    u64::from_str_radix(word, 16).is_ok()
}

/// The number in a field such as `[raft_id=2]`, `raft_id: 2` or `"raft_id":2`.
fn field<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let value = line.split_once(name)?.1.trim_start_matches(['"', '=', ':', ' ']);
    value.split(|c: char| !c.is_ascii_digit()).next().filter(|number| !number.is_empty())
}

/// The servers of a test.
#[derive(Default)]
pub(super) struct Ids {
    /// Their ids as they occur. Empty if each is a digit, which is then the number of its server.
    known: Vec<String>,
    /// Whether the lines come from several regions of TiKV, each of which is a Raft group.
    has_regions: bool,
}

impl Ids {
    pub(super) fn of(lines: impl Iterator<Item = impl AsRef<str>>) -> Self {
        let (mut ids, mut first_region) = (Self::default(), None);
        for line in lines {
            let Some(phrase) = Phrase::of(line.as_ref()) else { continue };
            ids.add(phrase.id);
            if let Some(region) = field(line.as_ref(), "region_id") {
                ids.has_regions |= first_region.get_or_insert_with(|| region.to_owned()) != region;
            }
        }
        if ids.known.iter().all(|id| id.len() == 1 && id.parse::<u8>().is_ok()) {
            ids.known.clear();
        }
        ids
    }

    /// Whether the servers count from 1 as their ids occur, so that no other number names one.
    pub(super) fn are_renumbered(&self) -> bool {
        !self.known.is_empty()
    }

    fn add(&mut self, id: &str) {
        if !self.known.iter().any(|known| known == id) && self.known.len() < SERVERS_MAX as usize {
            self.known.push(id.to_owned());
        }
    }

    fn number(&mut self, id: &str) -> Option<i64> {
        if !self.are_renumbered() {
            return id.parse().ok();
        }
        self.add(Some(id).filter(|id| is_id(id))?);
        (1..).zip(&self.known).find(|(_, known)| *known == id).map(|(number, _)| number)
    }

    /// The meaning of a line in etcd's words.
    pub(super) fn read(&mut self, line: &str) -> Option<Meaning> {
        let phrase = Phrase::of(line)?;
        let server = self.number(phrase.id)?;
        let event = match phrase.words[..] {
            ["became", "leader"] => Some(Event::Role(Role::Leader)),
            ["became", "candidate"] => Some(Event::Role(Role::Candidate)),
            ["became", "follower"] => Some(Event::Role(Role::Follower)),
            ["cast", "MsgVote" | "MsgRequestVote" | "vote", "for", peer] => {
                self.number(peer).map(Event::Vote)
            }
            _ => None,
        };
        // TiKV has the same words for a vote and a pre-vote.
        let is_sure = matches!(event, Some(Event::Role(Role::Leader) | Event::Vote(_)))
            && !phrase.words.contains(&"vote");
        Some(Meaning {
            server: Some(server),
            term: Some(phrase.term.into()),
            event,
            is_sure,
            names_group: self.has_regions,
            ..Meaning::default()
        })
    }
}
