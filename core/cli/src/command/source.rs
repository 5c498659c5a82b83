//! A student's source comes into a run, and a run goes out with only a little of it.

use super::findings::Reported;
use super::{input, say_aside};
use kvraft_debugger::evidence::{
    Evidence, Opening, SOURCE_ENDING, SOURCE_MAX, Separated, separate_source,
};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};

/// The code of the refusal of a file in which no run names a place.
const NOT_NAMED: &str = "source-not-named";

/// The file with the source of a trace, which may have been packed since.
fn beside(trace: &Path) -> PathBuf {
    let name = trace.to_string_lossy();
    format!("{}{SOURCE_ENDING}", name.strip_suffix(".gz").unwrap_or(&name)).into()
}

/// Joins the source that is beside a trace, if there is any.
pub fn join_own(evidence: &mut Evidence, trace: &Path) {
    let file = beside(trace);
    if file.is_file()
        && let Err(words) = join(evidence, &[file])
    {
        say_aside(&words);
    }
}

/// Writes a trace with only the source that its findings show. The whole source goes into a private file beside it.
pub fn write_trace(path: &Path, trace: &str) -> Result<(), String> {
    write_separated(path, &separate_source(trace, ""))
}

/// Adds the source that its findings show to a trace of the tap, from the file beside it.
pub fn quote(path: &Path) -> Result<(), String> {
    let read = |path: &Path| {
        fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
    };
    write_separated(path, &separate_source(&read(path)?, &read(&beside(path))?))
}

/// Leaves the old files or the new ones, whenever it is stopped. A device or a link gets only the trace.
fn write_separated(path: &Path, Separated { trace, source, .. }: &Separated) -> Result<(), String> {
    let write = || -> io::Result<()> {
        if path.symlink_metadata().is_ok_and(|it| !it.is_file()) {
            return fs::write(path, trace);
        } else if source.is_empty() {
            let _ = fs::remove_file(beside(path));
        } else {
            replace(&beside(path), source, true)?;
        }
        replace(path, trace, false)
    };
    write().map_err(|error| format!("{}: {error}", path.display()))
}

/// Leaves the old file or the new one, whenever it is stopped.
pub fn replace(path: &Path, text: &str, is_private: bool) -> io::Result<()> {
    path.parent().map(fs::create_dir_all).transpose()?;
    let draft = path.with_added_extension(std::process::id().to_string());
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, if is_private { 0o600 } else { 0o666 });
    options.write(true).create(true).truncate(true).open(&draft)?.write_all(text.as_bytes())?;
    fs::rename(&draft, path)
}

/// Joins source files to the runs that name them. It fails if one cannot be read, or none fits. A
/// shell's `*.go` brings files that no run names, so only the others are complained of.
pub fn join(evidence: &mut Evidence, files: &[PathBuf]) -> Result<(), String> {
    let mut refusals = Vec::new();
    for file in files {
        let name = file.display().to_string();
        let text =
            input::read_lossy(file, SOURCE_MAX).map_err(|error| format!("{name}: {error}"))?;
        refusals.extend(evidence.add_source(&name, &text).err());
    }
    refusals.sort_by_key(|refusal| refusal.code == NOT_NAMED);
    if let Some(first) = refusals.first().filter(|_| refusals.len() == files.len()) {
        return Err(first.sentence.to_string());
    }
    let misfits = refusals.iter().filter(|refusal| refusal.code != NOT_NAMED);
    misfits.for_each(|refusal| say_aside(&refusal.sentence.to_string()));
    Ok(())
}

/// Writes the run of a finding, or of a failure, as a file that opens there. Returns the sentence that
/// says what it contains.
pub fn write_for_ta(
    (one, position): (&Reported<'_>, Option<usize>),
    from: &Path,
    to: &Path,
) -> Result<String, String> {
    let Reported { evidence, run, report, .. } = one;
    let name = to.display();
    if input::is_same(from, to) {
        return Err(format!("{name} is the trace itself; give `--for-ta` another name."));
    }
    if fs::metadata(to).is_ok_and(|old| old.len() > 0) && !is_for_ta(to) {
        return Err(format!(
            "{name} exists, and is not a file for a TA; give `--for-ta` another name."
        ));
    }
    let opening = position.map_or(Opening::Account, Opening::Explanation);
    let trace = evidence.to_send(run, report, opening).map_err(|why| why.sentence.to_string())?;
    fs::write(to, &trace).map_err(|error| format!("{name}: {error}"))?;
    let excerpts = evidence.excerpts_to_send(run, report, opening);
    let mut files: Vec<&str> = excerpts.iter().map(|excerpt| excerpt.file).collect();
    files.dedup();
    let source = match excerpts.iter().map(|excerpt| excerpt.lines.len()).sum() {
        0 => "none of your source".to_owned(),
        1 => format!("1 line of your source, from {}", files.join(", ")),
        lines => format!("{lines} lines of your source, from {}", files.join(", ")),
    };
    let (size, run) = (trace.len().div_ceil(1000), one.name());
    Ok(format!(
        "Send {name} ({size} kB) to your TA. It has the run of {run}, its prints, and {source}."
    ))
}

/// Whether the first run in a file says where it opens.
fn is_for_ta(path: &Path) -> bool {
    let Ok(file) = File::open(path) else { return false };
    let lines = BufReader::new(file.take(input::DOCUMENT_MAX as u64)).lines().map_while(Result::ok);
    let mut events = lines.map_while(|line| serde_json::from_str::<Value>(&line).ok());
    events.find(|event| event["e"] == "run").is_some_and(|run| run["opens"].is_object())
}
