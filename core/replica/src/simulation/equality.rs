//! Compares the user's values where `==` does not suffice.

use std::fmt::Debug;

/// Like `==`. But a value with a NaN does not equal itself, and is compared by its `Debug` text.
#[expect(clippy::eq_op, reason = "that finds a NaN")]
pub fn same<T: PartialEq + Debug>(one: &T, other: &T) -> bool {
    one == other || (one != one && look_alike(one, other))
}

/// Whether the `Debug` texts have the same lines. Their order is left out, because of `HashMap`s.
pub fn look_alike<T: Debug>(one: &T, other: &T) -> bool {
    let lines = |value: &T| {
        let mut lines: Vec<String> = format!("{value:#?}").lines().map(String::from).collect();
        lines.sort_unstable();
        lines
    };
    format!("{one:?}") == format!("{other:?}") || lines(one) == lines(other)
}
