//! Catches the panics of a simulation without printing them. A report has the one that matters.

use super::failure::{Failure, FailureKind};
use crate::guarded::message_of;
use std::cell::{Cell, RefCell};
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

thread_local! {
    static IS_CAUGHT: Cell<bool> = const { Cell::new(false) };
    /// The place of the last panic on this thread.
    static PLACE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Ends the innermost [`caught`] with a failure.
pub fn fail(failure: Failure) -> ! {
    panic::resume_unwind(Box::new(failure))
}

/// Any other panic becomes a failure of this kind. Its message follows `subject`.
pub fn caught<T>(kind: FailureKind, subject: &str, work: impl FnOnce() -> T) -> Result<T, Failure> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let earlier = panic::take_hook();
        panic::set_hook(Box::new(move |info| match info.location() {
            Some(place) if IS_CAUGHT.get() => PLACE.set(place.to_string()),
            _ => earlier(info),
        }));
    });
    let was_caught = IS_CAUGHT.replace(true);
    let outcome = panic::catch_unwind(AssertUnwindSafe(work));
    IS_CAUGHT.set(was_caught);
    outcome.map_err(|panic| match panic.downcast::<Failure>() {
        Ok(failure) => *failure,
        Err(panic) => {
            Failure::new(kind, format!("{subject} at {}: {}", PLACE.take(), message_of(&*panic)))
        }
    })
}

/// Runs a function of the user.
pub fn users<T>(name: &str, work: impl FnOnce() -> T) -> Result<T, Failure> {
    caught(FailureKind::Panic, &format!("`{name}` panicked"), work)
}
