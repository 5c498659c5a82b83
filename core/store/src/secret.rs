//! The secret of a store, as its user gives it. It is never compared in a time that depends on its content.

use crate::text;
pub use kvraft_replica::secret::{FILE, HEADER, Secret};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use subtle::ConstantTimeEq;

/// The variable of the environment that may hold the secret of a cluster.
pub const VARIABLE: &str = "KVRAFT_STORE_SECRET";

/// Its name before 0.1.3. It is refused, because a server would otherwise start with another secret.
const EARLIER_VARIABLE: &str = "KVRAFT_SECRET";

/// Whether a file with a secret is a whole header.
pub fn is_header(path: &Path) -> bool {
    std::fs::read(path).is_ok_and(|bytes| bytes.starts_with(HEADER.as_bytes()))
}

/// The secret in the environment, if any.
pub fn of_environment() -> Result<Option<Secret>, String> {
    match std::env::var_os(VARIABLE) {
        Some(text) => {
            let secret = Secret::new(&text.to_string_lossy());
            secret.map(Some).map_err(|why| format!("{VARIABLE}: {why}"))
        }
        None if std::env::var_os(EARLIER_VARIABLE).is_some() => Err(format!(
            "{EARLIER_VARIABLE} is no longer read. Rename it to {VARIABLE}, or unset it."
        )),
        None => Ok(None),
    }
}

/// The secret that is the content of a file.
pub fn read(path: &Path) -> Result<Secret, String> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(1 << 16).read_to_end(&mut bytes));
    read.map_err(|error| error.to_string())?;
    Secret::of_file(&text::decode(&bytes).map_err(|error| error.to_string())?)
}

/// Whether `shown` is the secret. The time that it takes tells only whether the lengths agree.
pub fn matches(secret: &Secret, shown: &[u8]) -> bool {
    secret.expose().as_bytes().ct_eq(shown).into()
}
