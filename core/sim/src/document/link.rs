//! Finds links and addresses of the page in a text, also if mail, Markdown or HTML has changed
//! them.

use super::kinds::{Document, Unknown};
use crate::scenario::{LinkError, Scenario};

/// The text before a run in a link.
const MARK: &str = "#r=";

/// A link in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FoundLink {
    /// The line on which it begins, counted from 1.
    pub line: usize,
    /// A [`Document::Link`], or why the link cannot be opened.
    pub link: Result<Document, LinkError>,
    /// Its run as far as it is there.
    code: String,
}

impl FoundLink {
    /// Whether it has the run of another link, or a beginning of it, as the label of a link may.
    fn repeats(&self, other: &Self) -> bool {
        other.code == self.code || self.link.is_err() && other.code.starts_with(&self.code)
    }
}

/// Finds the one link or address of the page in a text; none if there is none.
pub(super) fn find(text: &str) -> Option<Result<Document, Unknown>> {
    // A text may mention the mark without a run after it, or with a shorter one.
    let mut found = links(text);
    found.retain(|one| SHORTEST <= one.code.len());
    if let Some(best) = found.iter().find(|one| one.link.is_ok()).or(found.first()) {
        return Some(if found.iter().all(|one| one.repeats(best)) {
            best.link.clone().map_err(Unknown::Link)
        } else {
            Err(Unknown::Links(found.len()))
        });
    }
    let text = unescaped(text);
    // A run that is too short still gets the error that names its first wrong character.
    let mut behind = text.match_indices(MARK).map(|(at, _)| at + MARK.len());
    if let Some(start) = behind.find(|start| text[*start..].starts_with(is_of_run)) {
        return Some(run(&text, start).map_err(Unknown::Link));
    }
    if text.trim_end().ends_with(MARK) {
        return Some(Err(Unknown::Link(LinkError::Damaged)));
    }
    address(&text).map(Ok)
}

/// Finds all links in a text, also broken ones. A link that is repeated on its line counts once.
pub fn links(text: &str) -> Vec<FoundLink> {
    let text = unescaped(text).replace("\r\n", "\n").replace('\r', "\n");
    let starts = starts(&text);
    let mut found: Vec<FoundLink> = Vec::new();
    let (mut line, mut before) = (1, 0);
    for (at, &start) in starts.iter().enumerate() {
        line += text[before..start].matches('\n').count();
        let part = &text[before..starts.get(at + 1).map_or(text.len(), |&next| next)];
        let written = parts(&part[start - before..]).0;
        let opened =
            if written.is_empty() { Err(LinkError::Damaged) } else { run(part, start - before) };
        let code = if let Ok(Document::Link { run, .. }) = &opened { run } else { written };
        let one = FoundLink { line, code: code.to_owned(), link: opened };
        match found.last_mut().filter(|last| last.line == line) {
            Some(last) if one.repeats(last) => {}
            Some(last) if last.repeats(&one) => *last = one,
            Some(_) | None => found.push(one),
        }
        before = start;
    }
    found
}

/// The places where runs begin, or should begin, in ascending order.
fn starts(text: &str) -> Vec<usize> {
    let is_bare = is_run(text.trim_start());
    if !is_bare && !text.contains(MARK) {
        return Vec::new();
    }
    let (mut starts, mut offset) = (Vec::new(), 0);
    let ends_word = |c: char| c.is_whitespace() || ",;\"'<>()[]|".contains(c);
    for word in text.split_inclusive(ends_word) {
        let is_address = word.contains("://");
        let marks = word.match_indices(MARK).map(|(at, _)| at + MARK.len());
        let count = starts.len();
        let is_link = |&at: &usize| is_address || SHORTEST <= parts(&word[at..]).0.len();
        starts.extend(marks.filter(is_link).map(|at| offset + at));
        let whole = word.trim_end_matches(ends_word);
        if starts.len() == count && is_run(whole) {
            // A run without an address. A long word or a wrapped line may look like one.
            let is_in_list = is_bare && (count == 0 || is_after_run(text, offset));
            if is_in_list || Scenario::from_link(parts(whole).0).is_ok() {
                starts.push(offset);
            }
        } else if starts.len() == count && is_address && has_lost_run(text, offset, whole) {
            starts.push(offset + whole.len());
        }
        offset += word.len();
    }
    starts
}

/// Whether the line before the one that begins at `offset` is a whole run.
fn is_after_run(text: &str, offset: usize) -> bool {
    let before = text[..offset].strip_suffix('\n').and_then(|before| before.lines().next_back());
    before.is_some_and(|line| Scenario::from_link(parts(line).0).is_ok())
}

/// Whether an address was meant to carry a run: it is that of a challenge, or a mail scanner has
/// escaped its mark. An address that mail quotes or has wrapped does not count.
fn has_lost_run(text: &str, offset: usize, address: &str) -> bool {
    let lower = address.to_ascii_lowercase();
    if !lower.contains("challenge=") && !lower.contains("%23r") {
        return false;
    }
    let line = &text[text[..offset].rfind('\n').map_or(0, |at| at + 1)..];
    let next =
        text[offset + address.len()..].strip_prefix('\n').and_then(|rest| rest.lines().next());
    let is_wrapped = next.is_some_and(|next| next.contains(MARK) && !next.contains("://"));
    !line.starts_with('>') && !is_wrapped
}

/// The text with the escapes of HTML replaced.
fn unescaped(text: &str) -> String {
    let mut text = text.to_owned();
    for (escape, plain) in
        [("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&#38;", "&"), ("&amp;", "&")]
    {
        if text.contains(escape) {
            text = text.replace(escape, plain);
        }
    }
    text
}

/// Whether a text can be a run without an address. A run begins with its version.
fn is_run(text: &str) -> bool {
    let code = text.split(['&', '.', '\n']).next().unwrap_or_default().trim();
    let is_first =
        code.starts_with('A') && code[1..].starts_with(|c: char| ('Q'..='f').contains(&c));
    is_first && code.len() >= SHORTEST && code.chars().all(is_of_run)
}

/// The minimum length of a run: it has a version, a checksum, a length, and braces.
const SHORTEST: usize = 8;

fn is_of_run(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}

/// The minimum length of a line that mail may have wrapped.
const WRAPPED: usize = 60;

/// How many ways to join words are tried before a link counts as damaged.
const TRIES: usize = 100;

/// Reads the run that begins at `start`. If lines were wrapped, the checksum shows how many of them
/// belong to it.
fn run(text: &str, start: usize) -> Result<Document, LinkError> {
    let words = words(text, start);
    let joined = 1 + words[1..].iter().take_while(|(_, is_joined)| *is_joined).count();
    for count in [joined].into_iter().chain(1..words.len().min(TRIES)) {
        let whole: String = words[..count].iter().map(|(word, _)| *word).collect();
        let (code, page) = parts(&whole);
        if Scenario::from_link(code).is_ok() {
            return Ok(Document::Link { run: code.to_owned(), page: page.to_owned() });
        }
    }
    let code = words[0].0.split('&').next().unwrap_or_default();
    Err(Scenario::from_link(code).err().unwrap_or(LinkError::Damaged))
}

/// The words from `start` to the first sign that cannot be part of a link; at least one. For each
/// word, also whether it seems to continue the one before: it is alone on its line, and the line
/// before is full.
fn words(text: &str, start: usize) -> Vec<(&str, bool)> {
    let mut words = Vec::new();
    let column = text[..start].lines().next_back().unwrap_or_default().len();
    let mut before = 0;
    for (at, line) in text[start..].lines().enumerate() {
        // Mail marks quoted lines with an angle bracket.
        let line = if at == 0 { line } else { line.trim_start_matches(['>', ' ', '\t']) };
        let is_alone = !line.trim_end().contains(char::is_whitespace);
        for part in line.split_whitespace() {
            let end = part.find(['"', '<', '>', '`', '\\']).unwrap_or(part.len());
            words.push((&part[..end], is_alone && WRAPPED <= before));
            if end < part.len() {
                return words;
            }
        }
        before = line.len() + if at == 0 { column } else { 0 };
    }
    words
}

/// Separates the run from what the page has added to it. A full stop or a bracket at the end
/// belongs to the surrounding text.
fn parts(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !is_of_run(c)).unwrap_or(text.len());
    let (code, behind) = text.split_at(end);
    if !behind.starts_with('&') {
        return (code, "");
    }
    let behind = behind.trim_end_matches(['.', ',', ';', ':', '?']);
    let is_open = behind.contains('(');
    (code, if is_open { behind } else { behind.trim_end_matches([')', '.', ',']) })
}

/// Reads an address or a tag that names a scenario.
fn address(text: &str) -> Option<Document> {
    let value = |name: &str| {
        let is_apart =
            |before: &str| before.ends_with(|c: char| c == '?' || c == '&' || c.is_whitespace());
        let (at, _) = text.match_indices(name).find(|&(at, _)| is_apart(&text[..at]))?;
        let behind = text[at + name.len()..].trim_start_matches(['"', '\'']);
        // The museum's scenarios are in a folder.
        let end = behind.find(|c: char| !is_of_run(c) && c != '/').unwrap_or(behind.len());
        Some(behind[..end].trim_end_matches('/')).filter(|value| !value.is_empty())
    };
    let scenario = value("scenario=")?;
    let is_page = text.contains("://") || text.contains("<kvraft-lab") || text.starts_with('?');
    let at = value("at=").and_then(|tick| tick.parse().ok());
    is_page.then(|| Document::Address { scenario: scenario.to_owned(), at })
}
