//! A node that is a process. The caller's thread writes and reads its lines itself, because a thread
//! in between would double the time of a line. Another thread wakes it if the process is stuck.

use super::cluster::{Node, Tail, ended};
use super::player::SECRET_VARIABLES;
use kvraft_debugger::node::{Failure, LINE_MAX, failure};
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, PipeReader, PipeWriter, Read, Write};
use std::process::{Child, ChildStderr, Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::thread;
use std::time::{Duration, Instant};

/// The first line may take this many times as long as the others, because the program must start.
const START_FACTOR: u32 = 6;
/// The time that the streams of a process get to close after it was ended.
const GRACE: Duration = Duration::from_secs(5);
/// The interval at which the watcher looks at the deadline.
const LOOK: Duration = Duration::from_millis(100);
/// The interval at which a thread looks for the end of a process that is about to end.
const LOOK_SOON: Duration = Duration::from_millis(2);

#[cfg(windows)]
const NEW_PROCESS_GROUP: u32 = 0x200;

pub struct ProcessNode {
    /// Its stdin and stdout; none once it can print no more lines.
    pipes: Option<(PipeWriter, BufReader<PipeReader>)>,
    shared: Arc<Mutex<Shared>>,
    wait: Duration,
    has_printed: bool,
}

/// What the threads of a process share.
struct Shared {
    child: Child,
    /// The time by which the line that is awaited must have come.
    deadline: Option<Instant>,
    /// Whether a line has not come by its deadline.
    is_late: bool,
    /// Whether the watcher has woken the reader, with empty lines.
    is_over: bool,
    stderr: Tail,
    has_closed_stderr: bool,
}

fn lock(shared: &Mutex<Shared>) -> MutexGuard<'_, Shared> {
    shared.lock().expect("no holder panics")
}

impl ProcessNode {
    /// A hunt goes on after Ctrl-C to print its findings, and must not take the end of a node for
    /// one. So its nodes are shielded from that signal.
    pub fn start(words: &[OsString], wait: Duration, is_shielded: bool) -> io::Result<Self> {
        let ((its_stdin, stdin), (stdout, its_stdout)) = (io::pipe()?, io::pipe()?);
        let mut command = Command::new(&words[0]);
        for name in SECRET_VARIABLES {
            command.env_remove(name);
        }
        if is_shielded {
            #[cfg(unix)]
            std::os::unix::process::CommandExt::process_group(&mut command, 0);
            #[cfg(windows)]
            std::os::windows::process::CommandExt::creation_flags(&mut command, NEW_PROCESS_GROUP);
        }
        let mut child = command
            .args(&words[1..])
            .stdin(its_stdin.try_clone()?)
            .stdout(its_stdout.try_clone()?)
            .stderr(Stdio::piped())
            .spawn()?;
        let stderr = child.stderr.take().expect("it is piped");
        let shared = Arc::new(Mutex::new(Shared {
            child,
            deadline: None,
            is_late: false,
            is_over: false,
            stderr: Tail::default(),
            has_closed_stderr: false,
        }));
        let [one, other] = [(); 2].map(|()| Arc::downgrade(&shared));
        let watcher = thread::spawn(move || watch(&one, its_stdin, its_stdout));
        thread::spawn(move || {
            keep_tail(stderr, &other);
            watcher.thread().unpark();
        });
        let pipes = Some((stdin, BufReader::with_capacity(64 << 10, stdout)));
        Ok(Self { pipes, shared, wait, has_printed: false })
    }
}

/// Waits until the process has ended or is late, and then frees the thread that talks to it. To kill
/// the process is not enough for that: one that it has started may hold the pipes.
fn watch(shared: &Weak<Mutex<Shared>>, mut its_stdin: PipeReader, mut its_stdout: PipeWriter) {
    let mut pause = LOOK;
    loop {
        thread::park_timeout(pause);
        let Some(shared) = shared.upgrade() else { return };
        let mut shared = lock(&shared);
        let has_ended = shared.has_closed_stderr && !matches!(shared.child.try_wait(), Ok(None));
        shared.is_late = shared.deadline.is_some_and(|deadline| deadline <= Instant::now());
        shared.is_over = has_ended || shared.is_late;
        if shared.is_over {
            break;
        }
        pause = if shared.has_closed_stderr { LOOK_SOON } else { LOOK };
    }
    thread::spawn(move || io::copy(&mut its_stdin, &mut io::sink()));
    // The first may only end a line that the process has begun.
    let _ = its_stdout.write_all(b"\n\n");
}

fn keep_tail(mut stderr: ChildStderr, shared: &Weak<Mutex<Shared>>) {
    let mut buffer = [0; 8192];
    loop {
        let length = stderr.read(&mut buffer).unwrap_or(0);
        let Some(shared) = shared.upgrade() else { return };
        let mut shared = lock(&shared);
        shared.stderr.add(&buffer[..length]);
        if length == 0 {
            shared.has_closed_stderr = true;
            return;
        }
    }
}

impl Node for ProcessNode {
    fn exchange(&mut self, line: &str) -> Result<Vec<u8>, Failure> {
        let wait = if self.has_printed { self.wait } else { START_FACTOR * self.wait };
        self.has_printed = true;
        lock(&self.shared).deadline = Some(Instant::now() + wait);
        let mut output = Vec::new();
        if let Some((stdin, stdout)) = &mut self.pipes {
            // A process that no longer reads may have printed something before. That says more.
            let _ = stdin.write_all([line, "\n"].concat().as_bytes());
            // One byte too many is enough for the world to refuse the line.
            let _ = stdout.take(LINE_MAX as u64 + 1).read_until(b'\n', &mut output);
            output.pop_if(|last| *last == b'\n');
        }
        let mut shared = lock(&self.shared);
        shared.deadline = None;
        if !(shared.is_late || shared.is_over && output.is_empty()) {
            return Ok(output);
        }
        // A node that waits ends once its input is closed, and must not count as ended.
        let status = shared.child.try_wait();
        self.pipes = None;
        Err(match status {
            Ok(Some(status)) => match shared.stderr.error() {
                Some(error) => ended(&format_args!("{error} ({status}).")),
                None => ended(&format_args!("{status}.")),
            },
            _ => Failure::new(failure::WAITS).with("seconds", &wait.as_secs_f64()),
        })
    }

    fn end(&mut self) -> Tail {
        let _ = lock(&self.shared).child.kill();
        // A program that a script has started ends with its input.
        self.pipes = None;
        let start = Instant::now();
        while !lock(&self.shared).has_closed_stderr && start.elapsed() < GRACE {
            thread::sleep(LOOK_SOON);
        }
        std::mem::take(&mut lock(&self.shared).stderr)
    }
}

impl Drop for ProcessNode {
    fn drop(&mut self) {
        let child = &mut lock(&self.shared).child;
        let _ = child.kill();
        let _ = child.wait();
    }
}
