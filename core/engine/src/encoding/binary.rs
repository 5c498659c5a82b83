//! Recognises files that are no text by their first bytes, so that an error can name them.

use std::fmt;

/// A kind of file that is no text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Binary {
    /// An archive or a compressed file, with the name of its format.
    Archive(&'static str),
    /// A picture, a document or a program, with the name of its format.
    Other(&'static str),
}

/// Each format, with the position and the bytes of its mark.
const MARKS: [(Binary, usize, &[u8]); 15] = [
    (Binary::GZIP, 0, b"\x1f\x8b"),
    (Binary::Archive("zip"), 0, b"PK\x03\x04"),
    (Binary::Archive("zip"), 0, b"PK\x05\x06"),
    (Binary::Archive("xz"), 0, b"\xfd7zXZ\0"),
    (Binary::Archive("bzip2"), 4, b"1AY&SY"),
    (Binary::Archive("zstd"), 0, b"\x28\xb5\x2f\xfd"),
    (Binary::Archive("lz4"), 0, b"\x04\x22\x4d\x18"),
    (Binary::Archive("7z"), 0, b"7z\xbc\xaf\x27\x1c"),
    (Binary::Archive("RAR"), 0, b"Rar!\x1a\x07"),
    (Binary::Archive("tar"), 256, b"\0ustar"),
    (Binary::Other("PNG"), 0, b"\x89PNG"),
    (Binary::Other("JPEG"), 0, b"\xff\xd8\xff"),
    (Binary::Other("PDF"), 0, b"%PDF-"),
    (Binary::Other("ELF"), 0, b"\x7fELF"),
    (Binary::WEBASSEMBLY, 0, b"\0asm"),
];

impl Binary {
    /// The format that the command and the page unpack themselves.
    pub const GZIP: Self = Self::Archive("gzip");
    /// A module of WebAssembly.
    pub const WEBASSEMBLY: Self = Self::Other("WebAssembly");
    /// The number of bytes that are enough to recognise every format.
    pub const ENOUGH: usize = 262;

    /// The kind of a file with these first bytes; none if it may be a text.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let has = |at: usize, mark| bytes.get(at..).is_some_and(|rest| rest.starts_with(mark));
        MARKS.iter().find(|(_, at, mark)| has(*at, mark)).map(|(kind, ..)| *kind)
    }

    /// The sentence that refuses a file of this kind, and the name and the value of its fact.
    #[doc(hidden)]
    pub fn refusal(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Archive(name) => {
                ("The file is packed with {archive}; unpack it first.", "archive", name)
            }
            Self::Other(name) => {
                ("The file is in the format {format}; expected a text.", "format", name)
            }
        }
    }
}

impl fmt::Display for Binary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (template, fact, name) = self.refusal();
        f.write_str(&template.replace(&format!("{{{fact}}}"), name))
    }
}

impl std::error::Error for Binary {}
