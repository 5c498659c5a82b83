//! Corrects lines that people type and paste: several lines at once, typographic quotes, full-width
//! letters, calls as in a program. Each line becomes the line of the action language that was
//! probably meant.
//!
//! [`parse`](super::parse) never changes the meaning of a valid line, because files and programs
//! rely on it. Only the console, where the result is visible at once, reads `put x, 1` as
//! `put x 1`.

use super::reader::strict;
use super::words::client_of;
use kvraft_engine::kv::Word;
use kvraft_engine::types::NodeId;

/// The maximum length in bytes of a line that is corrected. Longer lines are read unchanged,
/// because a pasted line may be a megabyte long.
const LONGEST: usize = 2_000;
/// The maximum number of lines in a text that is read as commands.
pub(super) const LINES_MAX: usize = 1_000;

/// The lines of a text, without empty ones and comments. A text that is only valid as a whole, such
/// as a quoted value with a line break in it, stays one line.
pub fn split(text: &str) -> Vec<&str> {
    let lines: Vec<&str> = lines_of(text).collect();
    let is_whole = lines.len() > LINES_MAX
        || lines.len() > 1
            && !lines.iter().all(|line| is_readable(line))
            && strict(text, LEADER).is_ok();
    if is_whole || lines.is_empty() {
        return vec![text];
    }
    lines.into_iter().flat_map(split_at_semicolons).collect()
}

/// The lines of a text that are neither empty nor comments.
pub(super) fn lines_of(text: &str) -> impl Iterator<Item = &str> {
    let ends = ['\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];
    text.split(ends)
        .map(str::trim)
        .filter(|line| !(line.is_empty() || line.starts_with(['#', '＃'])))
}

/// The lines that were typed or pasted at a console. Each action is returned in plain words of the
/// action language. Other lines may be commands of the console itself; only their typography is
/// made plain.
pub fn typed(text: &str) -> Vec<String> {
    let fence = |line: &&str| !line.starts_with("```");
    let lines = split(text).into_iter().filter(fence);
    let mut all = Vec::new();
    for line in lines.map(|line| meant(line).unwrap_or_else(|| plain(line))) {
        all.append(&mut split_at_clients(&line).unwrap_or_else(|| vec![line]));
    }
    all
}

/// Reads `partition 1 c1 | 2 3` as the partition of the servers, and lines that let each client reach only
/// the servers of its own side. None for any other line.
pub(crate) fn split_at_clients(line: &str) -> Option<Vec<String>> {
    let (verb, sides) = line.split('#').next()?.split_once(' ')?;
    if line.len() > LONGEST || !verb.eq_ignore_ascii_case("partition") {
        return None;
    }
    let words = || {
        let sides = sides.split('|').enumerate();
        sides.flat_map(|(at, side)| side.split([' ', ',']).map(move |word| (at, word)))
    };
    let servers = || words().filter(|(_, word)| !word.is_empty() && client_of(word).is_none());
    let (mut all, mut last) = (vec![verb.to_owned()], 0);
    for (side, server) in servers() {
        let bar = last < side && all[0] != verb;
        all[0].push_str(if bar { " | " } else { " " });
        all[0].push_str(server);
        last = side;
    }
    for (own, client) in words().filter(|(_, word)| client_of(word).is_some()) {
        for (side, server) in servers() {
            all.push([client, if side == own { "attach" } else { "detach" }, server].join(" "));
        }
    }
    (1 < all.len() && all.len() <= LINES_MAX).then_some(all)
}

/// A leader for checking lines. Which server it is does not matter, only whether the line is valid.
pub(super) const LEADER: Option<NodeId> = Some(NodeId(1));

fn meant(line: &str) -> Option<String> {
    if line.len() > LONGEST {
        return Some(line.to_owned());
    }
    let literal = strict(line, LEADER).ok();
    let tidy = tidied(line);
    match strict(&tidy, LEADER).ok() {
        // There is nothing to correct: the line is shown as it was typed, with its comment.
        found @ Some(_) if found == literal => Some(line.to_owned()),
        Some(_) => Some(tidy),
        None if literal.is_some() => Some(line.to_owned()),
        None => guesses(&tidy).into_iter().find(|guess| strict(guess, LEADER).is_ok()),
    }
}

fn is_readable(line: &str) -> bool {
    strict(line, LEADER).is_ok()
        || spellings(line).iter().any(|spelling| strict(spelling, LEADER).is_ok())
}

/// Splits `crash 1; crash 2` into two lines, if both are valid.
fn split_at_semicolons(line: &str) -> Vec<&str> {
    if line.len() > LONGEST || !line.contains([';', '；']) {
        return vec![line];
    }
    let is_end = |at: usize| line[at..].chars().nth(1).is_none_or(char::is_whitespace);
    let mut pieces = Vec::new();
    let mut start = 0;
    for (at, c) in line.char_indices().filter(|(_, c)| matches!(c, ';' | '；')) {
        if is_end(at) && is_outside_quotes(&line[start..at]) {
            pieces.push(line[start..at].trim());
            start = at + c.len_utf8();
        }
    }
    pieces.push(line[start..].trim());
    pieces.retain(|piece| !piece.is_empty());
    let are_lines = pieces.len() > 1 && pieces.iter().all(|piece| is_readable(piece));
    if are_lines && strict(line, LEADER).is_err() { pieces } else { vec![line] }
}

fn is_outside_quotes(text: &str) -> bool {
    text.matches('"').count().is_multiple_of(2)
}

/// The possible meanings of a line that is not valid, the most likely first.
pub(super) fn spellings(line: &str) -> Vec<String> {
    if line.len() > LONGEST {
        return Vec::new();
    }
    let tidy = tidied(line);
    let mut all = guesses(&tidy);
    all.insert(0, tidy);
    all.dedup();
    all
}

/// The line without the marks that documents, chats and input methods leave around and in words.
/// Words in double quotes stay unchanged.
fn plain(line: &str) -> String {
    let mut line = line.trim_matches(|c: char| c.is_whitespace() || is_invisible(c));
    // The line begins with the sign of a prompt or of a list.
    if let Some((first, rest)) = line.split_once(char::is_whitespace)
        && (["$", ">", "›", "-", "*", "•"].contains(&first)
            || first.strip_suffix(['.', ')']).is_some_and(is_number))
    {
        line = rest.trim_start();
    }
    if let Some(code) = line.strip_prefix('`').and_then(|line| line.strip_suffix('`'))
        && !code.contains('`')
    {
        line = code.trim();
    }
    let mut all = String::with_capacity(line.len());
    for word in line.split_inclusive(char::is_whitespace) {
        if !is_outside_quotes(&all) || word.contains('"') {
            all.push_str(word);
            continue;
        }
        let joins = |c: char| matches!(c, '\u{200c}' | '\u{200d}');
        let bare = word.trim_end();
        let visible: String = bare.chars().filter(|&c| !is_invisible(c)).collect();
        let visible = visible.trim_matches(joins);
        // Full-width letters in a Chinese word belong to the word.
        let half: String = visible.chars().map(half_width).collect();
        all.push_str(if half.is_ascii() { &half } else { visible });
        all.push_str(&word[bare.len()..]);
    }
    all
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

fn half_width(c: char) -> char {
    match c {
        '！'..='～' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        c => c,
    }
}

/// The line with its words as they were probably meant: no quotes but double ones, no commas
/// between words, no spaces within a number, no brackets of a call.
fn tidied(line: &str) -> String {
    let line = with_plain_quotes(&plain(line));
    if let Some(call) = without_call(&line) {
        return call;
    }
    let chars: Vec<char> = line.chars().collect();
    let next = |at: usize| chars.get(at + 1).copied();
    rewritten(&line, &|at, c| {
        let rest = || chars[at + 1..].iter().find(|c| !c.is_whitespace());
        match c {
            ',' | '，' | '、' if next(at).is_some_and(char::is_whitespace) && rest().is_some() => {
                Some(' ')
            }
            ';' | '；' if rest().is_none_or(|&c| c == '#') => None,
            '\u{a0}' | '\u{2007}' | '\u{2009}' | '\u{202f}' if is_within_number(&chars, at) => None,
            c => Some(c),
        }
    })
}

/// Whether the sign stands before a group of three digits of a number.
fn is_within_number(chars: &[char], at: usize) -> bool {
    let is_digit =
        |at: Option<usize>| at.and_then(|at| chars.get(at)).is_some_and(char::is_ascii_digit);
    is_digit(at.checked_sub(1))
        && (1..=3).all(|more| is_digit(Some(at + more)))
        && !is_digit(Some(at + 4))
}

/// The line, in which `change` keeps, replaces or removes each sign outside double quotes.
fn rewritten(line: &str, change: &dyn Fn(usize, char) -> Option<char>) -> String {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let signs = line.chars().enumerate().filter_map(|(at, c)| {
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = is_quoted && c == '\\' && !is_escaped;
        if is_quoted { Some(c) } else { change(at, c) }
    });
    signs.collect()
}

/// Opening quotes that people and their programs use, each with its closing one.
const QUOTES: &[(&str, &str)] =
    &[("\"“”„‟″«»「」『』", "\"”““”″»«」「』『"), ("'‘’‚‛′", "'’‘‘’′"), ("`", "`")];

/// Replaces all kinds of quotes by double ones, and leaves quotes out where a word needs none.
fn with_plain_quotes(line: &str) -> String {
    let mut all = String::with_capacity(line.len());
    let mut rest = line;
    while let Some(c) = rest.chars().next() {
        let behind = &rest[c.len_utf8()..];
        let begins = all.chars().next_back().is_none_or(|c| c.is_whitespace() || "(|,".contains(c));
        let Some((inside, quote)) = enclosed(behind, c).filter(|_| begins) else {
            all.push(c);
            rest = behind;
            continue;
        };
        let after = &behind[inside.len() + quote.len_utf8()..];
        if (c, quote) == ('"', '"') {
            all.push_str(&rest[..rest.len() - after.len()]);
        } else {
            all.push_str(&Word(inside).to_string());
        }
        rest = after;
    }
    all
}

/// The text before the closing quote of a word, and that quote: the matching one, or else one of
/// the same kind.
fn enclosed(text: &str, opening: char) -> Option<(&str, char)> {
    let (openings, closings) = QUOTES.iter().find(|(openings, _)| openings.contains(opening))?;
    let partner = openings.chars().zip(closings.chars()).find(|(c, _)| *c == opening)?.1;
    let closes = |&(at, c): &(usize, char)| {
        let next = text[at + c.len_utf8()..].chars().next();
        let is_escaped = opening == '"' && text[..at].ends_with('\\');
        !is_escaped && next.is_none_or(|c| c.is_whitespace() || "),，、;；|".contains(c))
    };
    let quotes = || text.char_indices().filter(|(_, c)| openings.contains(*c)).filter(closes);
    let (at, quote) = quotes().find(|(_, c)| *c == partner).or_else(|| quotes().next())?;
    Some((&text[..at], quote))
}

/// Turns `kv.put(x, 1);` into `put x 1`, and `c2.get(x)` into `c2 get x`.
fn without_call(line: &str) -> Option<String> {
    let (head, arguments) = line.split_once('(')?;
    let arguments = arguments.trim_end().trim_end_matches([';', '.']).strip_suffix(')')?;
    let (receiver, verb) = head.trim().rsplit_once(['.', ' ']).unwrap_or(("", head.trim()));
    let is_client = client_of(receiver).is_some();
    let is_name = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || "._".contains(c));
    if verb.is_empty() || !is_name(verb) || !is_name(receiver) || (!is_client && head.contains(' '))
    {
        return None;
    }
    let receiver = if is_client { receiver } else { "" };
    let chars: Vec<char> = arguments.chars().collect();
    let is_spaced = |at: usize| chars.get(at + 1).is_some_and(|c| c.is_whitespace());
    let arguments = rewritten(arguments, &|at, c| match c {
        c if is_comma(c) => (!is_spaced(at)).then_some(' '),
        c => Some(c),
    });
    Some(format!("{receiver} {verb} {}", arguments.trim()).trim().to_owned())
}

fn is_comma(c: char) -> bool {
    matches!(c, ',' | '，' | '、')
}

/// Corrections that change more: signs within words, brackets around groups, units, a full stop at
/// the end.
fn guesses(tidy: &str) -> Vec<String> {
    let tidy = tidy.trim_end_matches([',', '.', '。', '，', ' ']);
    let chars: Vec<char> = tidy.chars().collect();
    let digits = rewritten(tidy, &|at, c| match c {
        ',' | '\'' | '_' if is_within_number(&chars, at) => None,
        c => Some(c),
    });
    let decimal = rewritten(tidy, &|_, c| Some(if c == ',' { '.' } else { c }));
    let is_between = |at: usize| {
        let next = chars[at + 1..].iter().find(|&&c| !(c.is_whitespace() || is_comma(c)));
        next.is_some_and(|&c| c != '|')
    };
    let groups = rewritten(tidy, &|at, c| match c {
        ']' | '}' | ')' if is_between(at) => Some('|'),
        c if is_comma(c) || "[{()}]=:\\".contains(c) => Some(' '),
        '-' | '–' if at > 0 && chars[at - 1].is_ascii_digit() => Some(' '),
        c => Some(c),
    });
    let bare = without_units(tidy);
    vec![tidy.to_owned(), digits, decimal, groups, bare]
}

/// Turns `delay 5ms 15 ms` into `delay 5 15`.
fn without_units(line: &str) -> String {
    let mut words: Vec<&str> = Vec::new();
    for word in line.split_whitespace() {
        let number = word.trim_end_matches("ms").trim_end_matches('%');
        let is_unit = number.is_empty() && words.last().is_some_and(|word| is_number(word));
        if !is_unit {
            words.push(if is_number(number) { number } else { word });
        }
    }
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::*;

    #[test]
    fn lines_are_understood_as_people_write_them() {
        for (line, meant) in [
            ("put x, 1", "put x 1"),
            ("Put(x, 1)", "put x 1"),
            ("put (\"x\", \"a, b\");", "put x \"a, b\""),
            ("kv.Append('log', 'a');", "append log a"),
            ("c2.get(x)", "c2 get x"),
            ("get(x)", "get x"),
            ("put x “hello world”", "put x \"hello world\""),
            ("put y “hello”", "put y hello"),
            ("put x 'hello world'", "put x \"hello world\""),
            ("put x \"hello world”", "put x \"hello world\""),
            ("put x «a \"b\" c»", "put x \"a \\\"b\\\" c\""),
            ("put x “don’t”", "put x don’t"),
            ("get x\u{200b}", "get x"),
            ("\u{feff}get x", "get x"),
            ("get x;", "get x"),
            ("crash ３", "crash 3"),
            ("ｐｕｔ　ｘ　１", "put x 1"),
            ("partition 1 2｜3 4 5", "partition 1 2 | 3 4 5"),
            ("partition {1, 2}, {3, 4, 5}", "partition 1 2 | 3 4 5"),
            ("partition([1, 2], [3, 4, 5])", "partition 1 2 | 3 4 5"),
            ("members 1,2，3", "members 1 2 3"),
            ("loss １０％", "loss 10"),
            ("loss 2,5", "loss 2.5"),
            ("delay 5,150", "delay 5 150"),
            ("delay 5-30", "delay 5 30"),
            ("put x = 1", "put x 1"),
            ("c2: get x", "c2 get x"),
            ("partition 1 2 \\| 3 4 5", "partition 1 2 | 3 4 5"),
            ("delay 5ms 15 ms", "delay 5 15"),
            ("c1 patience 2\u{202f}000", "c1 patience 2000"),
            ("c1 patience 2,000", "c1 patience 2000"),
            ("`put x 1`", "put x 1"),
            ("put `x` `1`", "put x 1"),
            ("› put x 1", "put x 1"),
            ("2. crash 3.", "crash 3"),
            ("put 键，你好！", "put 键 你好！"),
            ("put 👨‍👩‍👧 １２", "put 👨‍👩‍👧 12"),
        ] {
            let [typed] = &typed(line)[..] else { panic!("{line} is one line") };
            let action = strict(typed, LEADER).unwrap_or_else(|error| panic!("{line}: {error}"));
            assert_eq!(action.to_string(), meant, "{line}");
        }
    }

    #[test]
    fn a_side_of_a_partition_may_have_clients() {
        assert_eq!(
            typed("partition S1 C1 | S2, S3"),
            ["partition S1 | S2 S3", "C1 attach S1", "C1 detach S2", "C1 detach S3"]
        );
    }

    /// A valid line keeps its meaning in files and programs, and is shown as it was typed.
    #[test]
    fn what_can_be_read_to_the_letter_is() {
        for line in
            ["put x, 1", "put y “hello”", "get x;", "put ｘ １", "get x\u{200b}", "put a 1,000"]
        {
            assert_eq!(parse(line, None), strict(line, None));
            assert!(strict(line, None).is_ok(), "{line}");
        }
        for line in [
            "crash leader # whoever it's",
            "put x a,b",
            "put x \"１, “2”;\"",
            "put it's 1,000",
            "cas x \"\" 2",
            "c2 put x 1 at 0 @3",
        ] {
            assert_eq!(typed(line), [line]);
        }
    }

    #[test]
    fn several_lines_are_several_and_a_comment_ends_with_its_line() {
        let lines = |text: &str| typed(text).join(" / ");
        assert_eq!(
            lines("crash 1 # first\ncrash 2\r\n\r\n# and\nput x 1"),
            "crash 1 # first / crash 2 / put x 1"
        );
        assert_eq!(lines("```\nput x 1\n  get(x)\n```"), "put x 1 / get x");
        assert_eq!(lines("crash 1; restart 1;"), "crash 1 / restart 1");
        assert_eq!(lines("put x a; b"), "put x a; b");
        assert_eq!(lines("put(x, “a b”)\nput(y,2)"), "put x \"a b\" / put y 2");
        assert_eq!(lines("put x \"a\nb\""), "put x \"a\nb\"");
        // These are commands of the page, not of the action language: only their letters are made
        // plain.
        assert_eq!(lines("ｇｏｔｏ ２０００\ncrash 1"), "goto 2000 / crash 1");
        assert_eq!(lines("bookmark Alice’s, “first”"), "bookmark Alice’s, “first”");
        assert_eq!(lines("crsh 1\ncrash 2"), "crsh 1 / crash 2");
        assert_eq!(lines(""), "");
        assert!(strict("crash 1 # first\ncrash 2", None).is_err(), "no line is lost in silence");
        assert_eq!(parse("put x # the key\n1", None), parse("put x 1", None));
    }

    #[test]
    fn too_many_lines_are_refused_with_the_limit() {
        assert_eq!(typed(&"put x 1\n".repeat(1000)).len(), 1000);
        let [whole] = &typed(&"put x 1\n".repeat(1001))[..] else { panic!("it is not split") };
        let error = parse(whole, None).expect_err("it is refused").to_string();
        assert_eq!(error, "The text has 1001 lines; at most 1000 are taken at once.");
        assert!(parse(&format!("put x \"{}\"", "a\n".repeat(2000)), None).is_ok());
    }

    #[test]
    fn a_megabyte_is_no_reason_to_wait() {
        for piece in ["'a, ", "“a; ", "a\n", "; ", "crash 1\n", "[(", "\"", "1\u{202f}000 "] {
            let text = piece.repeat(1_000_000 / piece.len());
            assert_eq!(typed(&text).len(), 1, "{piece}");
            assert!(parse(&text, None).is_err());
            let lines = format!("{}\ncrash 2", text[..text.len().min(1_900)].trim_end());
            let _ = typed(&lines);
        }
    }

    #[test]
    fn words_of_others_lead_to_ours() {
        let verbs = super::super::VERBS;
        for (line, verb) in
            [("kill 3", "crash"), ("Read x", "get"), ("set x 1", "put"), ("del x", "delete")]
        {
            let error = parse(line, None).expect_err("it is no word of ours").to_string();
            assert!(error.contains(&format!("Did you mean `{verb}`?")), "{error}");
        }
        for (verb, words) in super::super::verbs::SYNONYMS {
            assert!(verbs.iter().any(|(known, _)| known == verb), "{verb}");
            for word in words.split(' ') {
                assert!(!verbs.iter().any(|(known, _)| *known == word), "{word} is a verb");
            }
        }
    }
}
