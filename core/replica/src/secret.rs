//! A shared secret, and its private file. It is never printed.
//!
//! A store keeps one beside its configuration. Servers and handles that are given none share that of
//! their user, in the home folder.

use crate::disk::files::{cannot, wrong};
use crate::disk::new_file::NewFile;
use crate::disk::system::create_private;
use crate::random;
use std::fmt;
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// The name of a file that a server has made.
pub const FILE: &str = "secret";

/// A file may begin with this. Then it is a whole header, which `curl -H @FILE` sends.
pub const HEADER: &str = "Authorization: Bearer ";

/// The lengths that a secret may have, in characters.
const LENGTHS: std::ops::RangeInclusive<usize> = 16..=1024;

/// A text that admits the programs that know it.
#[derive(Clone)]
pub struct Secret(String);

impl Secret {
    /// A new secret of 128 random bits.
    pub fn random() -> io::Result<Self> {
        Ok(Self(format!("{:016x}{:016x}", random::number()?, random::number()?)))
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

    /// The secret in a file with this text.
    pub fn of_file(text: &str) -> Result<Self, String> {
        Self::new(text.strip_prefix(HEADER).unwrap_or(text))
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

    /// The secret of this process's user, if a server has made it.
    pub fn of_user() -> io::Result<Self> {
        Self::read_private(&folder_of_user()?.join(FILE))
    }

    /// The same, and it is made if it is missing.
    pub fn made_for_user() -> io::Result<Self> {
        let folder = folder_of_user()?;
        let path = folder.join(FILE);
        if !path.exists() {
            let created = create_private(&folder).and_then(|()| Self::create(&path));
            created.map_err(|error| cannot("write", &path, &error))?;
        }
        Self::read_private(&path)
    }

    /// In a home folder such as `/tmp`, another user may have put the file there.
    fn read_private(path: &Path) -> io::Result<Self> {
        let failed = |error| cannot("read", path, &error);
        let file = File::open(path).map_err(failed)?;
        #[cfg(unix)]
        {
            use std::os::unix::fs::MetadataExt;
            let found = file.metadata().map_err(failed)?;
            if found.uid() != rustix::process::geteuid().as_raw() || found.mode() & 0o077 != 0 {
                return Err(wrong(path, "is not private to this user: delete it"));
            }
        }
        let text = io::read_to_string(file.take(1 << 16)).map_err(failed)?;
        Self::of_file(&text).map_err(|_| wrong(path, "has no secret: delete it"))
    }

    /// The text itself, to be sent.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

fn folder_of_user() -> io::Result<PathBuf> {
    let home = std::env::home_dir().ok_or_else(|| io::Error::other("the user has no home folder"));
    Ok(home?.join(".kvraft"))
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(hidden)")
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn a_file_that_other_users_can_read_is_not_the_secret_of_the_user() {
        let path = std::env::temp_dir().join(format!("kvraft-secret-{}", std::process::id()));
        assert!(Secret::create(&path).expect("there is room"));
        let before = Secret::read_private(&path);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).expect("it is ours");
        let after = Secret::read_private(&path);
        fs::remove_file(path).expect("it is there");
        assert!(before.is_ok() && after.is_err_and(|why| why.to_string().contains("not private")));
    }
}
