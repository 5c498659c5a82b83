//! Code that several tests use: servers driven by hand, scripts, and the data of the command.

pub use kvraft_engine_tests::{hand, pinned, public_histories, script, seeds};
pub use kvraft_lab::{challenges, observed};

pub mod made_histories;

pub mod fuzz;

/// Like `vec!` for examples of an enum, but compiles only if every variant has an example.
#[macro_export]
macro_rules! every_variant {
    ($($kind:ident::$variant:ident $({ $($named:tt)* })? $(( $($unnamed:tt)* ))?),+ $(,)?) => {{
        let examples = vec![$($kind::$variant $({ $($named)* })? $(( $($unnamed)* ))?),+];
        #[allow(unreachable_patterns, reason = "a variant may have several examples")]
        match examples[0] {
            $($kind::$variant { .. })|+ => examples,
        }
    }};
}
