//! A shared secret. It is never printed, and never compared in a time that depends on its content.

use crate::text;
use kvraft_replica::disk::new_file::NewFile;
use std::fmt::{self, Write as _};
use std::fs::File;
use std::io::{self, Read, Write as _};
use std::path::Path;
use subtle::ConstantTimeEq;

/// The variable of the environment that may hold the secret of a cluster.
pub const VARIABLE: &str = "KVRAFT_STORE_SECRET";

/// Its name before 0.1.3. It is refused, because a server would otherwise start with another secret.
const EARLIER_VARIABLE: &str = "KVRAFT_SECRET";

/// The file beside the configuration that has the secret, unless the user gives one.
pub const FILE: &str = "secret";

/// A file may begin with this. Then it is a whole header, which `curl -H @FILE` sends.
pub const HEADER: &str = "Authorization: Bearer ";

/// The lengths that a secret may have, in characters.
const LENGTHS: std::ops::RangeInclusive<usize> = 16..=1024;

/// Whether a file with a secret is a whole header.
pub fn is_header(path: &Path) -> bool {
    std::fs::read(path).is_ok_and(|bytes| bytes.starts_with(HEADER.as_bytes()))
}

/// A text that admits the programs that know it.
#[derive(Clone)]
pub struct Secret(String);

impl Secret {
    /// A new secret of 128 random bits.
    pub fn random() -> io::Result<Self> {
        let mut bytes = [0; 16];
        getrandom::fill(&mut bytes).map_err(|error| io::Error::other(error.to_string()))?;
        let mut text = String::new();
        for byte in bytes {
            write!(text, "{byte:02x}").expect("a string grows");
        }
        Ok(Self(text))
    }

    /// The secret that `text` is without the space around it. It must fit into a header of HTTP.
    pub fn new(text: &str) -> Result<Self, String> {
        let text = text.trim();
        if LENGTHS.contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Ok(Self(text.to_owned()));
        }
        Err(format!(
            "A secret is one word of {} to {} ASCII characters; `openssl rand -hex 16` makes one.",
            LENGTHS.start(),
            LENGTHS.end()
        ))
    }

    /// The secret in the environment, if any.
    pub fn of_environment() -> Result<Option<Self>, String> {
        match std::env::var_os(VARIABLE) {
            Some(text) => {
                let secret = Self::new(&text.to_string_lossy());
                secret.map(Some).map_err(|why| format!("{VARIABLE}: {why}"))
            }
            None if std::env::var_os(EARLIER_VARIABLE).is_some() => Err(format!(
                "{EARLIER_VARIABLE} is no longer read. Rename it to {VARIABLE}, or unset it."
            )),
            None => Ok(None),
        }
    }

    /// The secret that is the content of a file.
    pub fn read(path: &Path) -> Result<Self, String> {
        let mut bytes = Vec::new();
        let read = File::open(path).and_then(|file| file.take(1 << 16).read_to_end(&mut bytes));
        read.map_err(|error| error.to_string())?;
        let text = text::decode(&bytes).map_err(|error| error.to_string())?;
        Self::new(text.strip_prefix(HEADER).unwrap_or(&text))
    }

    /// Writes a new secret to a private file. Returns false if another process has been first.
    pub fn create(path: &Path) -> io::Result<bool> {
        let written = NewFile::create(path).and_then(|mut new| {
            writeln!(new.file, "{HEADER}{}", Self::random()?.0)?;
            new.finish_if_first()
        });
        match written {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(false),
            written => written.map(|()| true),
        }
    }

    /// Whether `shown` is this secret. The time that it takes tells only whether the lengths agree.
    pub fn matches(&self, shown: &[u8]) -> bool {
        self.0.as_bytes().ct_eq(shown).into()
    }

    /// The text itself, to be sent.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(hidden)")
    }
}
