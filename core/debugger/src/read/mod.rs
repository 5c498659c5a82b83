//! Step 1: turns a trace or a text log into runs.

pub(crate) mod apply_error;
pub(crate) mod error;
pub(crate) mod old_failures;
pub(crate) mod parts;
pub(crate) mod reader;
pub(crate) mod source_file;
pub(crate) mod text;
pub(crate) mod trace;
