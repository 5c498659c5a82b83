//! Tells the trace or the log of somebody's Raft, and a typed history, from other texts. The page does
//! this before it has loaded the code that reads them.

/// The page's own module leaves typed logs and typed histories to the module with the answers.
#[cfg(feature = "json")]
pub(crate) const IS_PAGE_MODULE: bool = cfg!(all(feature = "_page", target_arch = "wasm32"));

/// What the bars of a typed history are drawn with.
pub(crate) const DASHES: [char; 6] = ['-', '─', '━', '—', '–', '－'];

/// Whether a text has a call of a typed history.
#[doc(hidden)]
pub fn has_bar(text: &str) -> bool {
    has_drawn_bar(text) || has_plain_row(text)
}

/// Whether a text has a textbook's row, such as `P1: W(x)a  R(x)b`. A row `S1:` has a server's log.
pub(crate) fn has_plain_row(text: &str) -> bool {
    text.split(['\n', '\r']).filter_map(|line| bare(line).split_once([':', '：'])).any(
        |(name, rest)| {
            let is_client = name.trim_end_matches(|it: char| it.is_ascii_digit()).len() == 1
                && name.starts_with(|it: char| it.is_ascii_alphabetic() && !"Ss".contains(it));
            is_client && !rest.trim().is_empty() && rest.split_whitespace().all(is_plain_label)
        },
    )
}

/// Whether a word is a call in such a row.
pub(crate) fn is_plain_label(word: &str) -> bool {
    word.starts_with(['W', 'R', 'w', 'r']) && word[1..].starts_with('(') && word.contains(')')
}

/// Whether a text has a bar such as `|-Wx1-|`.
pub(crate) fn has_drawn_bar(text: &str) -> bool {
    let is_bar = |part: &str| {
        let part = part.split(['\n', '\r', ']', '┤', '\\']).next().unwrap_or_default();
        let label = part.trim_start_matches(DASHES).trim();
        let has_end = label.ends_with(DASHES) || label.contains("--") || label.contains("──");
        part.starts_with(DASHES) && label.starts_with(char::is_alphabetic) && has_end
    };
    text.split(['|', '[', '│', '├', '｜']).skip(1).any(is_bar)
}

/// Whether a text has, anywhere, a line that only `go test` or the course's tester prints.
#[doc(hidden)]
pub fn is_test_output(text: &str) -> bool {
    const MARKS: [&str; 16] = [
        "=== RUN",
        "go build -race ",
        "--- FAIL:",
        "--- PASS:",
        "... Passed",
        "FAIL\t",
        "ok  \t",
        "[build failed]",
        "[running]:",
        "WARNING: DATA RACE",
        "apply error: ",
        " apply out of order",
        " != server=",
        "*** Test killed",
        "reliable network)...",
        "panic: ",
    ];
    text.split(['\n', '\r']).any(|line| {
        let line = line[..line.floor_char_boundary(400)].trim();
        let is_odd = |c: char| !c.is_ascii() && c.is_whitespace();
        let spaced = (!line.is_ascii()).then(|| line.replace(is_odd, " "));
        let line = spaced.as_deref().unwrap_or(line);
        let is_title =
            line.ends_with("...") && (line.contains("Test (") || line.contains("Test: "));
        // Code and prose put such words in quotes.
        let is_quoted = |mark| line.split(mark).next().is_some_and(|it| it.ends_with(['"', '`']));
        is_title
            || MARKS.iter().any(|mark| line.contains(mark) && !is_quoted(mark))
            || line.starts_with("Fatal: ")
            || line.contains("\"Action\":")
    })
}

/// Whether a text is the output of a test that has failed.
#[doc(hidden)]
pub fn has_failed_test(text: &str) -> bool {
    (text.contains("--- FAIL") || text.contains("FAIL\t")) && is_test_output(text)
}

/// Whether a text looks like the output of `go test`, or of servers that speak of Raft.
pub fn is_log(text: &str) -> bool {
    const WORDS: [&str; 12] = [
        "term",
        "lead",
        "vote",
        "elect",
        "candidate",
        "follow",
        "heartbeat",
        "commit",
        "peer[",
        "任期",
        "选举",
        "投票",
    ];
    if is_test_output(text) {
        return true;
    }
    let (mut lines, mut telling, mut timed) = (0, 0, 0);
    for line in text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty()).take(1000) {
        let line = &line[..line.floor_char_boundary(200)];
        // Jepsen's console may speak of Raft for long before its history begins.
        if line.contains(" jepsen.") {
            return false;
        }
        // A log names a time or a server first. Prose, code and indented JSON seldom do.
        let has_prefix = line.bytes().take(24).any(|byte| byte.is_ascii_digit())
            && !line.starts_with(['"', '|', '/', '#'])
            && !line.starts_with("{\"");
        // dslogs prints `S1 … T2`, or has a topic such as `CMIT` instead of a word.
        let names = |letter| {
            line.as_bytes().windows(2).any(|pair| pair[0] == letter && pair[1].is_ascii_digit())
        };
        let is_terse = line.contains(' ') && names(b'S') && names(b'T') || line.contains("CMIT");
        let line = line.to_ascii_lowercase();
        lines += 1;
        timed += usize::from(has_prefix && time_position(&line).is_some());
        telling +=
            usize::from(has_prefix && (is_terse || WORDS.iter().any(|word| line.contains(word))));
    }
    telling >= 2 && telling * 12 >= lines || timed * 2 > lines
}

/// The position of `15:04:05` near the beginning.
#[doc(hidden)]
pub fn time_position(line: &str) -> Option<usize> {
    let is_time = |part: &[u8]| {
        part[2] == b':'
            && part[5] == b':'
            && [0, 1, 3, 4, 6, 7].iter().all(|at| part[*at].is_ascii_digit())
    };
    line.as_bytes().windows(8).take(40).position(is_time)
}

/// Whether a file is an archive, a program or the like, or UTF-16 without a byte order mark: it has a zero
/// near its beginning. A log may begin with zeros, if it was emptied while a program wrote to it.
#[doc(hidden)]
pub fn is_binary(text: &str) -> bool {
    let first = text.bytes().skip_while(|byte| *byte == 0);
    first.take(128).take_while(|byte| *byte != b'\n').any(|byte| byte == 0)
}

/// A text without the escape sequences that give colours on a console. A sequence ends with its line.
/// A line with zeros stays as it is, so that its reader sees the damage.
#[cfg(feature = "json")]
#[doc(hidden)]
pub fn without_colours(text: &str) -> std::borrow::Cow<'_, str> {
    const ESCAPE: char = '\u{1b}';
    if !text.contains(ESCAPE) {
        return text.into();
    }
    let plain = |line: &str| {
        let is_coloured = line.contains(ESCAPE) && !line.contains('\0');
        if is_coloured { anstream::adapter::strip_str(line).to_string() } else { line.to_owned() }
    };
    text.split('\n').map(plain).collect::<Vec<_>>().join("\n").into()
}

/// A line without the invisible characters around it.
#[doc(hidden)]
pub fn bare(line: &str) -> &str {
    line.trim_matches(|c: char| {
        c.is_whitespace() || ['\u{feff}', '\u{200b}', '\u{1a}'].contains(&c)
    })
}

/// Whether a line is meant as one of a trace. It need not be well-formed.
#[doc(hidden)]
pub fn is_event(line: &str) -> bool {
    let value = line.split_once("\"e\"").and_then(|(_, rest)| rest.trim_start().strip_prefix(':'));
    line.starts_with('{') && value.is_some_and(|value| value.trim_start().starts_with('"'))
}

/// Whether a text has a line of a trace near its beginning.
pub fn is_trace(text: &str) -> bool {
    text.lines().take(1000).any(|line| is_event(bare(line)))
}
