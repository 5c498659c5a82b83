//! Decodes bytes to text. Files may be in UTF-8 or, from Windows, in UTF-16; both are read, with or
//! without a byte order mark. A file in a code page is refused, and the error names the code page:
//! decoded as anything else, it would be a different text. Only a [`Decoder::lenient`] goes on, for
//! logs, into which programs print any bytes.

mod binary;
mod printable;

pub use binary::Binary;
pub use printable::printable;

use std::borrow::Cow;
use std::fmt;

/// The encoding of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Encoding {
    Utf8,
    /// The low byte first, as on Windows.
    Utf16Le,
    Utf16Be,
}

impl Encoding {
    /// Detects the encoding from the first bytes, and returns the length of the byte order mark.
    /// Needs four bytes, or all there are if there are fewer.
    fn of(bytes: &[u8]) -> (Self, usize) {
        match bytes {
            [0xEF, 0xBB, 0xBF, ..] => (Self::Utf8, 3),
            [0xFF, 0xFE, ..] => (Self::Utf16Le, 2),
            [0xFE, 0xFF, ..] => (Self::Utf16Be, 2),
            // Every text that we read begins with an ASCII character, and none contains a zero.
            [1..=0xFF, 0, 1..=0xFF, 0, ..] | [1..=0xFF, 0] => (Self::Utf16Le, 0),
            [0, 1..=0xFF, 0, 1..=0xFF, ..] | [0, 1..=0xFF] => (Self::Utf16Be, 0),
            _ => (Self::Utf8, 0),
        }
    }
}

/// An error: the bytes are not Unicode text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotUnicode {
    /// The line of the first invalid bytes, counted from 1.
    pub line: u64,
    /// The encoding that they probably have.
    pub perhaps: CodePage,
}

/// A regional encoding, which has no mark to identify it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CodePage {
    /// Code page 936, of Chinese Windows.
    Gbk,
    /// Code page 1252, of Western European Windows.
    Windows1252,
    /// Not recognised: no text at all, or a text that was cut off.
    Unknown,
}

impl CodePage {
    /// Guesses the code page. A Chinese character is a pair of bytes that are both above ASCII; an
    /// accented letter is a single such byte among ASCII letters.
    fn of(bytes: &[u8]) -> Self {
        let (mut pairs, mut singles, mut at) = (0, 0, 0);
        while at < bytes.len() {
            match bytes[at..] {
                [0x81..=0xFE, 0x80..=0xFE, ..] => (pairs, at) = (pairs + 1, at + 2),
                [0x80..=0xFF, ..] => (singles, at) = (singles + 1, at + 1),
                [0..=8, ..] => return Self::Unknown,
                _ => at += 1,
            }
        }
        if pairs > singles {
            Self::Gbk
        } else if singles > 0 {
            Self::Windows1252
        } else {
            Self::Unknown
        }
    }

    /// The name that programs use for this encoding.
    pub fn name(self) -> Option<&'static str> {
        match self {
            Self::Gbk => Some("GBK"),
            Self::Windows1252 => Some("Windows-1252"),
            Self::Unknown => None,
        }
    }
}

impl fmt::Display for NotUnicode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("The file is not UTF-8; save it as UTF-8.")?;
        match self.perhaps.name() {
            Some(name) => write!(f, " It seems to be {name}."),
            None => Ok(()),
        }
    }
}

impl std::error::Error for NotUnicode {}

/// Decodes the content of a file, without its byte order mark.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotUnicode> {
    if let (Encoding::Utf8, mark) = Encoding::of(bytes) {
        let text = std::str::from_utf8(&bytes[mark..]);
        return text
            .map(Cow::Borrowed)
            .map_err(|error| not_unicode(bytes, mark + error.valid_up_to()));
    }
    let mut decoder = Decoder::default();
    let mut text = decoder.decode(bytes)?;
    text += &decoder.finish()?;
    Ok(Cow::Owned(text))
}

fn not_unicode(bytes: &[u8], at: usize) -> NotUnicode {
    /// The number of bytes that are enough to recognise a code page.
    const ENOUGH: usize = 1 << 12;
    let line = bytes[..at].split(|byte| *byte == b'\n').count() as u64;
    let around = &bytes[at..bytes.len().min(at + ENOUGH)];
    NotUnicode { line, perhaps: CodePage::of(around) }
}

/// Decodes a text that arrives in pieces.
#[derive(Clone, Debug, Default)]
pub struct Decoder {
    encoding: Option<Encoding>,
    /// The first bytes of a character whose last bytes have not arrived yet.
    rest: Vec<u8>,
    /// The number of complete lines so far.
    lines: u64,
    /// Whether invalid bytes become U+FFFD instead of an error.
    is_lenient: bool,
    /// The error that the first invalid bytes would have been.
    stray: Option<NotUnicode>,
}

impl Decoder {
    /// A decoder that never fails: invalid bytes become U+FFFD, and the text around them stays.
    pub fn lenient() -> Self {
        Self { is_lenient: true, ..Self::default() }
    }

    /// The first invalid bytes that a lenient decoder has replaced.
    pub fn stray(&self) -> Option<NotUnicode> {
        self.stray
    }

    /// Decodes the next piece, up to the last complete character.
    pub fn decode(&mut self, piece: &[u8]) -> Result<String, NotUnicode> {
        let mut bytes = std::mem::take(&mut self.rest);
        bytes.extend_from_slice(piece);
        let Some(encoding) = self.encoding else {
            if bytes.len() < 4 {
                self.rest = bytes;
                return Ok(String::new());
            }
            return self.begin(&bytes);
        };
        self.go_on(encoding, &bytes)
    }

    /// Decodes the bytes that are left after the last piece.
    pub fn finish(mut self) -> Result<String, NotUnicode> {
        let bytes = std::mem::take(&mut self.rest);
        let text =
            if self.encoding.is_none() { self.begin(&bytes)? } else { self.go_on_last(&bytes)? };
        if self.rest.is_empty() {
            return Ok(text);
        }
        self.tolerate(self.wrong(&self.rest, 0))?;
        Ok(text + "\u{fffd}")
    }

    fn tolerate(&mut self, error: NotUnicode) -> Result<(), NotUnicode> {
        self.stray.get_or_insert(error);
        if self.is_lenient { Ok(()) } else { Err(error) }
    }

    fn go_on_last(&mut self, bytes: &[u8]) -> Result<String, NotUnicode> {
        self.go_on(self.encoding.unwrap_or(Encoding::Utf8), bytes)
    }

    fn begin(&mut self, bytes: &[u8]) -> Result<String, NotUnicode> {
        let (encoding, mark) = Encoding::of(bytes);
        self.encoding = Some(encoding);
        self.go_on(encoding, &bytes[mark..])
    }

    fn go_on(&mut self, encoding: Encoding, bytes: &[u8]) -> Result<String, NotUnicode> {
        let text = match encoding {
            Encoding::Utf8 => self.utf8(bytes)?,
            Encoding::Utf16Le => self.utf16(bytes, u16::from_le_bytes)?,
            Encoding::Utf16Be => self.utf16(bytes, u16::from_be_bytes)?,
        };
        self.lines += text.matches('\n').count() as u64;
        Ok(text)
    }

    fn utf8(&mut self, bytes: &[u8]) -> Result<String, NotUnicode> {
        let mut complete = 0;
        while let Err(error) = std::str::from_utf8(&bytes[complete..]) {
            complete += error.valid_up_to();
            let Some(length) = error.error_len() else {
                self.rest = bytes[complete..].to_vec();
                return Ok(String::from_utf8_lossy(&bytes[..complete]).into_owned());
            };
            self.tolerate(self.stray.unwrap_or_else(|| self.wrong(bytes, complete)))?;
            complete += length;
        }
        Ok(String::from_utf8_lossy(bytes).into_owned())
    }

    fn utf16(&mut self, bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, NotUnicode> {
        let mut units: Vec<u16> =
            bytes.as_chunks::<2>().0.iter().map(|pair| unit([pair[0], pair[1]])).collect();
        // The first half of a surrogate pair waits for the second.
        if units.last().is_some_and(|last| (0xD800..0xDC00).contains(last)) {
            units.pop();
        }
        self.rest = bytes[2 * units.len()..].to_vec();
        String::from_utf16(&units).or_else(|_| {
            self.tolerate(NotUnicode { line: self.lines + 1, perhaps: CodePage::Unknown })?;
            Ok(String::from_utf16_lossy(&units))
        })
    }

    fn wrong(&self, bytes: &[u8], at: usize) -> NotUnicode {
        let found = not_unicode(bytes, at);
        NotUnicode { line: self.lines + found.line, ..found }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "{\"键\": \"第一次\"}\n\u{1F600} é";

    fn utf16(unit: fn(u16) -> [u8; 2], mark: &str) -> Vec<u8> {
        format!("{mark}{TEXT}").encode_utf16().flat_map(unit).collect()
    }

    fn in_pieces(bytes: &[u8], size: usize) -> Result<String, NotUnicode> {
        let mut decoder = Decoder::default();
        let mut text = String::new();
        for piece in bytes.chunks(size) {
            text += &decoder.decode(piece)?;
        }
        Ok(text + &decoder.finish()?)
    }

    #[test]
    fn every_unicode_encoding_is_read_with_its_mark_and_without() {
        let files = [
            TEXT.as_bytes().to_vec(),
            format!("\u{feff}{TEXT}").into_bytes(),
            utf16(u16::to_le_bytes, "\u{feff}"),
            utf16(u16::to_be_bytes, "\u{feff}"),
            utf16(u16::to_le_bytes, ""),
            utf16(u16::to_be_bytes, ""),
        ];
        for bytes in files {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
            for size in [1, 2, 3, 5, 1000] {
                assert_eq!(in_pieces(&bytes, size).as_deref(), Ok(TEXT), "{size}");
            }
        }
        assert_eq!(decode(b"").as_deref(), Ok(""));
        assert_eq!(decode(b"[]").as_deref(), Ok("[]"));
    }

    #[test]
    fn a_lenient_decoder_loses_only_the_invalid_bytes() {
        let bytes = [b"a\n\xFFb", &"选举".as_bytes()[..5], "c举".as_bytes(), b"\xE4"].concat();
        for size in [1, 2, 3, 1000] {
            let mut decoder = Decoder::lenient();
            let pieces = bytes.chunks(size).map(|piece| decoder.decode(piece));
            let text: String = pieces.collect::<Result<_, _>>().expect("it is lenient");
            assert_eq!(decoder.stray().map(|stray| stray.line), Some(2));
            let text = decoder.finish().map(|last| text + &last);
            assert_eq!(text.as_deref(), Ok("a\n\u{fffd}b选\u{fffd}c举\u{fffd}"), "{size}");
        }
    }

    #[test]
    fn a_code_page_is_refused_by_name() {
        // 第一次选举 in GBK, and "naïve café" in Windows-1252.
        let chinese = b"{\n\"\xB5\xDA\xD2\xBB\xB4\xCE\xD1\xA1\xBE\xD9\"";
        let western = b"{\n\"na\xEFve caf\xE9\"";
        for (bytes, name) in [(&chinese[..], "GBK"), (&western[..], "Windows-1252")] {
            let error = decode(bytes).expect_err("it is not UTF-8");
            let words = format!("The file is not UTF-8; save it as UTF-8. It seems to be {name}.");
            assert_eq!((error.to_string(), error.line), (words, 2));
            for size in [1, 3, 1000] {
                assert_eq!(in_pieces(bytes, size).map_err(|error| error.line), Err(2));
            }
        }
        let noise = decode(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR").expect_err("a picture");
        assert_eq!(noise.to_string(), "The file is not UTF-8; save it as UTF-8.");
    }
}
