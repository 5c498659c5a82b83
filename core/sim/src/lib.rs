#![doc = include_str!("../README.md")]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

/// Defines the method `code` of an error, and `CODES`, the list of its `own` codes. A `nested`
/// error has its code from another list. With `Error.field`, the patterns match that field.
macro_rules! codes {
    (
        $error:ident $(.$field:ident)?;
        own { $($own:pat => $code:literal,)+ }
        $(nested { $($nested:pat => $inner:expr,)+ })?
    ) => {
        pub(super) const CODES: &[&str] = &[$($code),+];

        impl $error {
            /// A stable code, for translations and programs.
            pub fn code(&self) -> &'static str {
                match &self$(.$field)? {
                    $($own => $code,)+
                    $($($nested => $inner,)+)?
                }
            }
        }
    };
}

// A run, and its judges.
pub mod check;
pub mod observed;
pub mod session;
pub mod sim;

// Texts that describe or record a run.
#[cfg(feature = "json")]
pub mod challenge;
pub mod console;
#[cfg(feature = "json")]
pub mod document;
pub mod export;
pub mod history;
pub mod scenario;
pub mod sniff;
pub mod trace;
#[cfg(feature = "json")]
mod whole;

// Searches for a run that fails.
#[cfg(feature = "course")]
pub mod course;
#[doc(hidden)]
pub mod logs;
pub mod model;
pub mod nemesis;
#[doc(hidden)]
pub mod premises;
pub mod shrink;
