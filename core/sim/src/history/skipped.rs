//! Notices an event in a line that the reader would skip. A verdict without that event could be wrong.

use super::{bars, jepsen};

/// Whether a line holds an event of any format, also a damaged one.
///
/// Jepsen's console quotes the maps of events in its messages and in its analysis. Those are indented
/// or follow other text, so only a map at the beginning of a line counts.
pub(super) fn holds_event(line: &str) -> bool {
    is_unquoted_event(line) || line.starts_with(['{', '[', '(']) && has_map(line)
}

fn is_unquoted_event(text: &str) -> bool {
    let has_all = |names: [&str; 2]| names.iter().all(|name| text.contains(name));
    jepsen::is_damaged(text)
        || has_all(["\"client\"", "\"op\""])
        || has_all(["\"process\"", "\"type\""])
        || bars::has_calls(text)
}

fn has_map(text: &str) -> bool {
    text.contains(":process") && text.contains(":type")
}

/// Whether the bytes of a line's wide characters spell an event. That happens if a program appends
/// UTF-8 to a file in UTF-16: every two letters become one character, and the line breaks are lost.
pub(super) fn hides_event(line: &str) -> bool {
    /// The shortest event, a bar, fills this many characters.
    const SHORTEST: usize = 3;
    if line.is_ascii() {
        return false;
    }
    let is_wide = |unit: &u16| *unit > 0xff;
    let mut in_a_row = 0;
    let has_letters = line.encode_utf16().any(|unit| {
        in_a_row = if is_wide(&unit) && unit.to_le_bytes().is_ascii() { in_a_row + 1 } else { 0 };
        in_a_row == SHORTEST
    });
    // Each event has one of these signs. Most lines in Chinese end here.
    let has_sign = |unit: u16| unit.to_le_bytes().iter().any(|byte| b":|-".contains(byte));
    has_letters
        && line.encode_utf16().filter(is_wide).any(has_sign)
        && [u16::to_le_bytes, u16::to_be_bytes].into_iter().any(|bytes_of| {
            let bytes = line.encode_utf16().filter(is_wide).flat_map(bytes_of);
            let bytes: Vec<u8> = bytes.filter(|byte| *byte != 0).collect();
            let text = String::from_utf8_lossy(&bytes);
            has_map(&text) || text.lines().any(is_unquoted_event)
        })
}
