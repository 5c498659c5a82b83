//! A user's value with the version of its type. Version 0 is plain MessagePack, as release 0.1.4 wrote it.

use crate::guarded::{self, run};
use crate::lossless;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cmp::Ordering;

/// It comes before the four bytes of any other version. No MessagePack value begins with it, so
/// release 0.1.4 refuses such a value.
const VERSIONED: u8 = 0xC1;

/// A command or a snapshot that an earlier release of your program has written.
#[derive(Clone, Copy, Debug)]
pub struct Stored<'a> {
    version: u32,
    bytes: &'a [u8],
}

impl<'a> Stored<'a> {
    /// The version that the release had for this kind of value.
    pub fn version(&self) -> u32 {
        self.version
    }

    /// Decodes the value as `T`, the type that it had in that version. Fields that `T` lacks are dropped.
    pub fn decode<T: DeserializeOwned>(&self) -> Result<T, String> {
        guarded::decode(self.bytes)
    }

    /// Like [`Self::decode`], but a field with content that `T` lacks is an error.
    pub(crate) fn decode_whole<T: Serialize + DeserializeOwned>(&self) -> Result<T, String> {
        lossless::decode(self.bytes)
    }

    pub(crate) fn of(bytes: &'a [u8]) -> Self {
        match bytes.strip_prefix(&[VERSIONED]).and_then(<[u8]>::split_first_chunk) {
            Some((version, bytes)) => Self { version: u32::from_le_bytes(*version), bytes },
            None => Self { version: 0, bytes },
        }
    }

    /// The value for a program with version `own`.
    pub(crate) fn read<T: Serialize + DeserializeOwned>(
        self,
        own: u32,
        migrate: fn(Self) -> Result<T, String>,
    ) -> Result<T, String> {
        let found = self.version;
        match found.cmp(&own) {
            Ordering::Equal => self.decode_whole(),
            Ordering::Less => run("migrate", || migrate(self))?.map_err(|why| {
                format!("it cannot be migrated from version {found} to {own}: {why}")
            }),
            Ordering::Greater => Err(format!("it has version {found}, and this program has {own}")),
        }
    }
}

pub fn with_version(mut bytes: Vec<u8>, version: u32) -> Vec<u8> {
    if version > 0 {
        bytes.splice(..0, [VERSIONED].into_iter().chain(version.to_le_bytes()));
    }
    bytes
}
