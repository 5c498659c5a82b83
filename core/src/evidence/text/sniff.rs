//! Tells a log from other texts, without the dictionary: the page does this before it has loaded
//! the reader.

/// Whether a text looks like the output of `go test`, or of servers that speak of Raft.
pub fn is_log(text: &str) -> bool {
    const FRAME: [&str; 4] = ["=== RUN ", "--- FAIL: ", "--- PASS: ", "... Passed"];
    const WORDS: [&str; 12] = [
        "term",
        "leader",
        "vote",
        "elect",
        "candidate",
        "follower",
        "heartbeat",
        "commit",
        "peer[",
        "任期",
        "选举",
        "投票",
    ];
    let (mut lines, mut telling) = (0, 0);
    for line in text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty()).take(1000) {
        let line = &line[..line.floor_char_boundary(200)];
        // Jepsen's console may speak of Raft for long before its history begins.
        if line.contains("jepsen") {
            return false;
        }
        let is_title = line.starts_with("Test") && line.ends_with("...") && line.contains(": ");
        if is_title || FRAME.iter().any(|mark| line.contains(mark)) && !line.contains(['"', '`']) {
            return true;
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
        telling +=
            usize::from(has_prefix && (is_terse || WORDS.iter().any(|word| line.contains(word))));
    }
    telling >= 2 && telling * 12 >= lines
}
