//! The warnings and errors that all tests have logged.

use std::sync::Mutex;

struct Lines(Mutex<Vec<String>>);

static LINES: Lines = Lines(Mutex::new(Vec::new()));

impl log::Log for Lines {
    fn enabled(&self, _: &log::Metadata) -> bool {
        true
    }

    fn log(&self, line: &log::Record) {
        self.0.lock().expect("no test panics here").push(line.args().to_string());
    }

    fn flush(&self) {}
}

pub fn begin() {
    let _ = log::set_logger(&LINES);
    log::set_max_level(log::LevelFilter::Warn);
}

pub fn has(words: &str) -> bool {
    LINES.0.lock().expect("no test panics here").iter().any(|line| line.contains(words))
}
