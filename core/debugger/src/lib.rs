#![doc = include_str!("../README.md")]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

/// Declares words as constants, and a list of them all. Lists that follow its name are added to it.
#[cfg(feature = "json")]
macro_rules! words {
    ($(#[$doc:meta])* $all:ident $(, $more:path)*: $($name:ident $code:literal $english:literal)*) => {
        $(pub(crate) const $name: &Word = &Word::new($code, $english);)*

        $(#[$doc])*
        pub const $all: &[&Word] = &{
            const LISTS: &[&[&Word]] = &[&[$($name),*] $(, $more)*];
            let mut all = [const { &Word::new("", "") }; LISTS[0].len() $(+ $more.len())*];
            let (mut at, mut rest) = (0, all.as_mut_slice());
            while at < LISTS.len() {
                let (part, after) = rest.split_at_mut(LISTS[at].len());
                part.copy_from_slice(LISTS[at]);
                (at, rest) = (at + 1, after);
            }
            all
        };
    };
}

#[cfg(feature = "json")]
mod analysis;
#[cfg(feature = "json")]
mod check;
#[cfg(feature = "json")]
mod diagnose;
#[cfg(feature = "json")]
pub mod evidence;
#[cfg(feature = "json")]
mod finding;
#[cfg(feature = "json")]
mod growing;
#[cfg(feature = "json")]
pub mod hunt;
#[cfg(feature = "json")]
pub mod live;
#[cfg(feature = "json")]
pub mod node;
#[cfg(feature = "json")]
mod quoting;
#[cfg(feature = "json")]
mod read;
#[cfg(feature = "json")]
mod reference;
#[cfg(feature = "json")]
mod report;
#[cfg(feature = "json")]
mod run;
#[cfg(feature = "json")]
mod statement;

#[cfg(feature = "json")]
#[doc(hidden)]
pub use reference::catalogue;
