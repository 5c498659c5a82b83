//! Makes a text harmless for a terminal or a log.

use std::borrow::Cow;
use std::fmt::Write as _;

/// The text with a space for each tab, and an escape for each other character that a terminal
/// obeys. The escapes are those of JSON, so a line of JSON keeps its meaning.
pub fn printable(text: &str) -> Cow<'_, str> {
    // The first test is much faster, and enough for most texts.
    if text.bytes().fold(true, |all, byte| all & matches!(byte, b' '..=b'~'))
        || !text.contains(is_obeyed)
    {
        return text.into();
    }
    let mut shown = String::new();
    for c in text.chars() {
        match c {
            '\t' => shown.push(' '),
            '\n' => shown.push_str("\\n"),
            '\r' => shown.push_str("\\r"),
            c if is_obeyed(c) => write!(shown, "\\u{:04x}", u32::from(c)).expect("a string grows"),
            c => shown.push(c),
        }
    }
    shown.into()
}

/// Whether it is a control character (C0, DEL, C1), a separator of lines, or changes the direction
/// of the text.
fn is_obeyed(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}
