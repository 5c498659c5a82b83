//! Runs the user's code, including that of serde for the user's types. A panic becomes an error.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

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
