//! Runs the user's code, including that of serde for the user's types. A panic becomes an error.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::{io, thread};

/// The message of a panic.
pub fn message_of(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message")
}

/// `name` is that of the user's function. After an error, what it has changed must not be used.
pub fn run<T>(name: &str, work: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(work))
        .map_err(|panic| format!("`{name}` panicked: {}", message_of(&*panic)))
}

pub fn encode(value: &impl Serialize) -> Result<Vec<u8>, String> {
    run("serialize", || rmp_serde::to_vec_named(value))?.map_err(|error| error.to_string())
}

pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    run("deserialize", || rmp_serde::from_slice(bytes))?.map_err(|error| error.to_string())
}

/// Serde recurses, and a stack overflow ends the process. This much is enough for the 1,024 levels that
/// are decoded, also without optimisation. Only the part that is used takes memory.
pub const STACK_BYTES: usize = 64 << 20;

/// Runs `work` with the stack of the server's workers, so that it can read all that they have read back.
pub fn with_large_stack<T: Send>(work: impl FnOnce() -> io::Result<T> + Send) -> io::Result<T> {
    thread::scope(|scope| {
        let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work)?;
        thread.join().unwrap_or_else(|panic| resume_unwind(panic))
    })
}
