//! The fuzz targets. Each takes arbitrary bytes and panics if it finds a problem. A fuzzer searches
//! for such bytes (`tests/fuzz/`). A test replays the bytes it found, and those that cover the most
//! code (`tests/fuzz/corpus/`), with random changes, on every machine.

mod node;

mod texts;

pub use node::{node, node_with};
pub use texts::{console, history, link, scenario, story};

/// A target: its name, which is also that of its folder in the corpus, and its function.
pub type Target = (&'static str, fn(&[u8]));

/// All targets.
pub const TARGETS: [Target; 6] = [
    ("scenario", scenario),
    ("link", link),
    ("console", console),
    ("history", history),
    ("node", node),
    ("story", story),
];
