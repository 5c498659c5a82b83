#![doc = include_str!("../README.md")]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

/// Declares words as constants, and a list of them all.
#[cfg(feature = "json")]
macro_rules! words {
    ($(#[$doc:meta])* $all:ident: $($name:ident $code:literal $english:literal)*) => {
        $(pub(crate) const $name: &Word = &Word::new($code, $english);)*

        $(#[$doc])*
        pub const $all: &[&Word] = &[$($name),*];
    };
}

pub mod course;
#[cfg(feature = "json")]
pub mod evidence;
#[cfg(feature = "json")]
pub mod hunt;
#[cfg(feature = "json")]
pub mod live;
#[cfg(feature = "json")]
pub mod node;
