//! A node that is a process. Threads read its streams, so that it cannot keep the command waiting.

use super::cluster::{Node, Tail, ended};
use kvraft_core::node::{Failure, LINE_MAX, failure};
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

/// The first line may take this many times as long as the others, because the program must start.
const START_FACTOR: u32 = 6;
/// The time that a process gets to end after it has closed its output, and its streams to close after it has ended.
const GRACE: Duration = Duration::from_secs(5);

pub struct ProcessNode {
    child: Child,
    inputs: Sender<String>,
    outputs: Receiver<Vec<u8>>,
    stderr: Arc<Mutex<Tail>>,
    stderr_reader: JoinHandle<()>,
    wait: Duration,
    has_printed: bool,
}

impl ProcessNode {
    pub fn start(program: &OsString, arguments: &[OsString], wait: Duration) -> io::Result<Self> {
        let mut command = Command::new(program);
        command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn()?;
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((stdin, stdout), errors) = pipes.expect("they are piped");
        let ((inputs, to_write), (printed, outputs)) = (channel(), channel());
        thread::spawn(move || relay(stdin, stdout, to_write, &printed));
        let stderr = Arc::default();
        let tail = Arc::clone(&stderr);
        let stderr_reader = thread::spawn(move || keep_tail(errors, &tail));
        Ok(Self { child, inputs, outputs, stderr, stderr_reader, wait, has_printed: false })
    }

    fn why_ended(&mut self) -> Failure {
        match soon(|| self.child.try_wait().ok().flatten()) {
            Some(status) => ended(&format_args!("{status}.")),
            None => ended(&"it has closed its stdout."),
        }
    }
}

/// Asks again until there is a result, for [`GRACE`] at most.
fn soon<T>(mut result: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        match result() {
            None if start.elapsed() < GRACE => thread::sleep(Duration::from_millis(2)),
            result => return result,
        }
    }
}

fn relay(
    mut stdin: ChildStdin,
    stdout: ChildStdout,
    inputs: Receiver<String>,
    outputs: &Sender<Vec<u8>>,
) {
    let mut stdout = BufReader::new(stdout);
    for input in inputs {
        // A process that no longer reads may have printed something before. That says more.
        let _ = stdin.write_all(input.as_bytes());
        let mut line = Vec::new();
        // One byte too many is enough for the world to refuse the line.
        let read = stdout.by_ref().take(LINE_MAX as u64 + 1).read_until(b'\n', &mut line);
        line.pop_if(|last| *last == b'\n');
        if !matches!(read, Ok(1..)) || outputs.send(line).is_err() {
            return;
        }
    }
}

fn keep_tail(mut stderr: ChildStderr, tail: &Mutex<Tail>) {
    let mut buffer = [0; 8192];
    while let Ok(length @ 1..) = stderr.read(&mut buffer) {
        tail.lock().expect("no holder panics").add(&buffer[..length]);
    }
}

impl Node for ProcessNode {
    fn exchange(&mut self, line: &str) -> Result<Vec<u8>, Failure> {
        let wait = if self.has_printed { self.wait } else { START_FACTOR * self.wait };
        self.has_printed = true;
        // If the thread has ended, the other channel says so.
        let _ = self.inputs.send(format!("{line}\n"));
        self.outputs.recv_timeout(wait).map_err(|error| match error {
            RecvTimeoutError::Timeout => {
                Failure::new(failure::WAITS).with("seconds", &wait.as_secs())
            }
            RecvTimeoutError::Disconnected => self.why_ended(),
        })
    }

    fn end(&mut self) -> Tail {
        let _ = self.child.kill();
        // A program that a script has started ends with its input.
        self.inputs = channel().0;
        soon(|| self.stderr_reader.is_finished().then_some(()));
        std::mem::take(&mut self.stderr.lock().expect("no holder panics"))
    }
}

impl Drop for ProcessNode {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
