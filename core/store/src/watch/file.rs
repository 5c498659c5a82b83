//! Traces as files.

use super::lines::{self, Lines};
use super::queue::{INTERVAL, Queue};
use super::record::{Record, Told, decode, now};
use super::recorder::Recorder;
use kvraft_engine::types::NodeId;
use kvraft_replica::disk::system::private;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::thread::{self, JoinHandle};

/// The limits of a trace that can be read.
const BYTES_MAX: u64 = 1 << 30;
const LINES_MAX: usize = 10_000_000;

/// A file that takes lines until it is full or fails. Neither stops a server.
#[derive(Debug)]
pub struct TraceFile {
    file: File,
    path: PathBuf,
    bytes: u64,
    lines: usize,
}

impl TraceFile {
    /// Replaces the file.
    pub fn create(path: &Path) -> io::Result<Self> {
        Ok(Self {
            file: private().create(true).truncate(true).open(path)?,
            path: path.into(),
            bytes: 0,
            lines: 0,
        })
    }

    /// Adds to the file.
    pub fn append(path: &Path) -> io::Result<Self> {
        let file = private().create(true).append(true).open(path)?;
        let (bytes, mut lines) = (file.metadata()?.len(), 0);
        // A pipe has no length, and must not be read.
        if bytes > 0 {
            let mut earlier = BufReader::new(File::open(path)?);
            while earlier.skip_until(b'\n')? > 0 {
                lines += 1;
            }
        }
        Ok(Self { file, path: path.into(), bytes, lines })
    }

    /// Writes whole lines. Returns false if the trace has ended, and tells the log why.
    pub fn write(&mut self, text: &str) -> bool {
        self.bytes += text.len() as u64;
        self.lines += text.lines().count();
        let written = if self.bytes > BYTES_MAX || self.lines > LINES_MAX {
            Err(io::Error::other("a trace has at most 1 GiB and 10 million lines"))
        } else {
            self.file.write_all(text.as_bytes())
        };
        written.inspect_err(|why| log::warn!("{} ends here: {why}", self.path.display())).is_ok()
    }
}

/// Writes what one server does to the end of a file. The thread ends after the recorder is dropped.
pub fn trace_server(server: NodeId, mut file: TraceFile) -> (Recorder, JoinHandle<()>) {
    let (filled, emptied) = Queue::ends();
    let mut out = Lines { text: String::new(), time: now() };
    // The life before may have been killed in the middle of a line, and before its last ones.
    let has_lived = file.bytes > 0;
    out.text.extend([if has_lived { "\n" } else { "" }, lines::RUN]);
    if has_lived {
        out.of(server, "gap", "");
    }
    let thread = thread::spawn(move || {
        loop {
            let is_last = emptied.is_abandoned();
            for Record { time, told } in decode(&mut emptied.take()).unwrap_or_default() {
                out.time = time;
                write(&mut out, server, &told);
            }
            if !file.write(&std::mem::take(&mut out.text)) || is_last {
                return;
            }
            thread::sleep(INTERVAL);
        }
    });
    (Recorder::new(filled, 0), thread)
}

fn write(out: &mut Lines, server: NodeId, told: &Told) {
    match told {
        Told::Begin { .. } => out.of(server, "start", ""),
        Told::Gap | Told::Broken => out.of(server, "gap", ""),
        Told::End | Told::Down => out.of(server, "crash", ""),
        Told::Removed => out.removed(server),
        Told::Fact(fact) => out.fact(server, fact),
        Told::Message(number, way) => out.message(server, *number, way),
        Told::Tick | Told::OtherClock | Told::Called(..) | Told::Replied(..) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_of_earlier_lives_count_for_the_limit() {
        let path = std::env::temp_dir().join(format!("kvraft-trace-{}", std::process::id()));
        std::fs::write(&path, "{}\n{}\n{").expect("it can be written");
        let lines = TraceFile::append(&path).expect("it can be opened").lines;
        std::fs::remove_file(path).expect("it is there");
        assert_eq!(lines, 3);
    }
}
