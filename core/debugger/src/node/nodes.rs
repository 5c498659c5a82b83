//! The boundary between the world and the programs that it runs.

use super::failure::Failure;

/// The maximum length of a line that a node prints, in bytes.
pub const LINE_MAX: usize = 4 << 20;

/// The nodes of a cluster, numbered from 0: processes, modules, or objects.
pub trait Nodes {
    /// Gives a node one line, and returns the line that it prints. Neither has a line break. The first
    /// line of each life is an `init`. The world adds the server's name to a failure.
    fn exchange(&mut self, server: u32, line: &str) -> Result<String, Failure>;

    /// Whether they are different programs. Those share only the paper's messages, and use the
    /// world's key/value service.
    fn are_mixed(&self) -> bool {
        false
    }
}

impl<F: FnMut(u32, &str) -> Result<String, Failure>> Nodes for F {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String, Failure> {
        self(server, line)
    }
}

/// Nodes that a world has only for one run.
pub struct Lent<'a>(pub &'a mut dyn Nodes);

impl Nodes for Lent<'_> {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String, Failure> {
        self.0.exchange(server, line)
    }

    fn are_mixed(&self) -> bool {
        self.0.are_mixed()
    }
}
