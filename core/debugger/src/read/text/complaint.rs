//! What Go and the tester say against a test, which may take several lines.

use super::marks;
use super::printed::Printed;
use super::stacks;
use super::tokens::span;
use crate::read::apply_error::{self, ApplyError};
use kvraft_sim::sniff::time_position;
use std::ops::Range;

/// The number of messages that are kept. A test may print many with `t.Log` before it fails.
const MESSAGES_KEPT: usize = 16;
/// The number of different races that are kept.
const RACES_KEPT: usize = 3;
/// The maximum number of lines in a message that ends a test.
const FATAL_MAX: u32 = 12;

/// The words with which labrpc ends the process if a call names no service or no method.
pub(crate) const UNKNOWN_RPC: &str = ".dispatch(): unknown ";
/// The first line of the complaint about a failed build.
pub(crate) const NOT_BUILT: &str = "the tests were not built";

/// The words with which the tester of 2026 says that it cannot start the program of a server.
pub(crate) const NO_PROGRAM: &str = "runDaemon err fork/exec ";

/// All complaints about one test.
#[derive(Debug, Default)]
pub(super) struct Complaint {
    /// The first line which says that the program of the servers does not exist.
    pub no_program: Option<String>,
    races: Vec<String>,
    messages: Vec<String>,
    /// The last message of `t.Log` or `t.Fatal` in a file that is not the tester's. It is told only
    /// if there is nothing else.
    last_resort: String,
}

impl Complaint {
    pub(super) fn add(&mut self, message: String) {
        // Each client that has stopped may report `failure`.
        self.messages.retain(|known| *known != message);
        if self.messages.len() == MESSAGES_KEPT {
            self.messages.remove(0);
        }
        self.messages.push(message);
    }

    pub(super) fn add_race(&mut self, race: String) {
        if self.races.len() < RACES_KEPT && !self.races.contains(&race) {
            self.races.push(race);
        }
    }

    /// Remembers a line of the program's own, if it has the shape of a message of a test.
    pub(super) fn overhear(&mut self, line: &str) {
        if indentation(line) > 0 && file_of(line.trim_start()).is_some() {
            line.trim_start().clone_into(&mut self.last_resort);
        }
    }

    pub(super) fn has_race(&self) -> bool {
        !self.races.is_empty()
    }

    pub(super) fn text(&self) -> String {
        let text = [self.no_program.as_slice(), &self.races, &self.messages].concat().join("\n");
        if text.is_empty() { self.last_resort.clone() } else { text }
    }
}

/// A message of the tester.
pub(super) struct Message {
    pub text: String,
    /// The number of its last line.
    pub end: u32,
    /// Whether it ends the test, even if Go's verdict does not follow.
    pub is_fatal: bool,
}

impl Message {
    /// The message that begins with this line.
    pub(super) fn at(printed: &Printed<'_>, number: u32, line: &str) -> Option<Self> {
        let text = line.trim_start();
        let is_testers =
            |file: &str| ["config", "testing"].contains(&file) || file.ends_with("test");
        if text.starts_with("Fatal: ") {
            return Some(Self::fatal(printed, number, text));
        }
        if text.contains("labrpc.") && text.contains(UNKNOWN_RPC) {
            return Some(Self { text: text.to_owned(), end: number, is_fatal: true });
        }
        if text.contains(apply_error::MARK) {
            let (before, _) = text.split_once(apply_error::MARK)?;
            if !before.contains(char::is_alphabetic) || ApplyError::of(text).is_some() {
                return Some(Self {
                    text: text[before.len()..].into(),
                    end: number,
                    is_fatal: true,
                });
            }
        }
        // A quote in a question or a report may leave out the mark.
        if let Some(quoted) = ApplyError::at_start(text) {
            return Some(Self { text: quoted.into(), end: number, is_fatal: true });
        }
        file_of(text).filter(|file| is_testers(file))?;
        let is_fatal = indentation(line) == 0 && ApplyError::of(text).is_some();
        let mut message = Self { text: text.to_owned(), end: number, is_fatal };
        // Go indents the further lines of a message more than its first.
        loop {
            let next = printed.get(message.end + 1);
            if indentation(&next) <= indentation(line) || marks::of(next.trim()).is_some() {
                return Some(message);
            }
            message.extend(&next);
        }
    }

    /// Since 2025 the tester prints `Fatal:`, the message without indentation, and then its places.
    fn fatal(printed: &Printed<'_>, number: u32, text: &str) -> Self {
        let mut message = Self { text: text.to_owned(), end: number, is_fatal: true };
        let is_place = |number| stacks::place(printed.get(number).trim()).is_some();
        let is_text = |number: &u32| {
            let line = printed.get(*number);
            marks::of(line.trim()).is_none() && stacks::label(line.trim()).is_none()
        };
        let mut near = (number + 1..=number + FATAL_MAX).take_while(is_text);
        let Some(first) = near.find(|number| is_place(*number)) else { return message };
        (number + 1..first).for_each(|number| message.extend(&printed.get(number)));
        for number in (first..).take_while(|number| is_place(*number)) {
            message.extend(stacks::place(printed.get(number).trim()).unwrap_or_default());
        }
        message
    }

    fn extend(&mut self, line: &str) {
        self.end += 1;
        if !line.is_empty() {
            self.text.extend(["\n", line.trim()]);
        }
    }
}

/// The last message in these lines, before the process ends. Only the first line of a `log.Fatal`
/// has a time, unless the program has switched that off.
pub(super) fn last_words(printed: &Printed<'_>, lines: Range<u32>) -> Vec<String> {
    let begins = |number: &u32| {
        let line = printed.get(*number);
        time_position(&line).is_some() || line.ends_with(':')
    };
    let mut near = lines.clone().rev().take(FATAL_MAX as usize);
    let first = near.clone().find(begins).or(near.next()).unwrap_or(lines.end);
    (first..lines.end).map(|number| printed.get(number).into_owned()).collect()
}

/// The lines of each message of a complaint. First comes the one with which the test has failed: that with
/// `Fatal:`, or else the last. The others follow in their order, and may come from `t.Log`.
pub(crate) fn messages(complaint: &str) -> Vec<Vec<&str>> {
    let is_fatal = |line: &str| line.starts_with("Fatal: ");
    let begins = |line: &str| {
        let is_of_test = file_of(line).is_some() && line.contains(": ") && !is_compile_error(line);
        is_of_test || is_fatal(line) || stacks::is_crash(line) || time_position(line).is_some()
    };
    let is_text = |line: &&str| marks::of(line).is_none() && stacks::place(line).is_none();
    let lines: Vec<_> = complaint.lines().collect();
    let all = lines.chunk_by(|_, next| !begins(next.trim_start()));
    let mut all: Vec<Vec<&str>> =
        all.map(|lines| lines[..=lines.iter().rposition(is_text).unwrap_or(0)].to_vec()).collect();
    let fatal = all.iter().position(|message| is_fatal(message[0]));
    if let Some(decisive) = fatal.or(all.len().checked_sub(1)) {
        all[..=decisive].rotate_right(1);
    }
    all
}

/// Whether a line is an error of the compiler: `./raft.go:12:2: undefined: leader`.
pub(crate) fn is_compile_error(text: &str) -> bool {
    let mut parts = text.split_once(".go:").map_or("", |(_, rest)| rest).splitn(3, ':');
    let mut is_number = || parts.next().is_some_and(|part| part.parse::<u32>().is_ok());
    is_number() && is_number()
}

/// `config` from `config.go:448: term 2 has 2 (>1) leaders`.
fn file_of(text: &str) -> Option<&str> {
    let (file, rest) =
        text.split_at(span(text, |byte| byte.is_ascii_alphanumeric() || *byte == b'_'));
    rest.starts_with(".go:").then_some(file)
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
