//! The file with a trace's whole source. It is beside the trace, and has the `source` lines that the trace lacks.

use super::trace::object::Object;
use super::trace::paths;
use crate::run::file::Evidence;
use crate::run::source::SourceFile;
use crate::statement::Statement;

/// What its name has behind that of the trace: `raft.jsonl.source`.
pub const SOURCE_ENDING: &str = ".source";

/// The file in a `source` line.
pub(crate) fn source_in(line: &str) -> Option<SourceFile> {
    let object = line.contains(r#""source""#).then(|| Object::parse(line.trim()).ok())??;
    (object.kind()? == "source").then(|| paths::source(&object))?
}

impl Evidence {
    /// Joins source to each run that names it, and that it does not contradict: one file of a program, or
    /// all that are in a file with the [`SOURCE_ENDING`]. Fails if no run takes it.
    pub fn add_source(&mut self, name: &str, text: &str) -> Result<(), Statement> {
        let text = crate::run::program::text_of(name, text)?;
        if name.ends_with(SOURCE_ENDING) {
            self.add_whole_source(name, text.lines().filter_map(source_in).collect())
        } else {
            self.add_source_text(name, &text)
        }
    }
}
