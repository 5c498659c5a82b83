//! Checks of somebody else's Raft. `evidence` judges its traces and logs; `hunt` has what all hunts
//! share; `node` runs it as a program; `live` lets a person drive it. The tap, which traces a Go lab, is in `core/cli/tap`.

/// Declares words as constants, and a list of them all.
macro_rules! words {
    ($(#[$doc:meta])* $all:ident: $($name:ident $code:literal $english:literal)*) => {
        $(pub(super) const $name: &Word = &Word::new($code, $english);)*

        $(#[$doc])*
        pub const $all: &[&Word] = &[$($name),*];
    };
}

pub mod evidence;
pub mod hunt;
pub mod live;
pub mod node;
