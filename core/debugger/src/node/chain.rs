//! Finds loops among the requests that lead to one another.

/// The requests that have led to one another, with no timer in between. A leader that steps back
/// through a long log makes a long chain, but one without repetition.
#[derive(Clone, Copy, Default)]
pub struct Chain {
    length: u32,
    /// One of its requests, and the number of times that it was sent. Unless it has just come
    /// again, another is chosen whenever the length doubles, so that a loop of any size is found.
    watched: u64,
    repeats: u32,
    /// The length at which that request was last sent.
    seen_at: u32,
}

impl Chain {
    /// The number of times that its last request is known to have been sent.
    pub fn repeats(self) -> u32 {
        if self.seen_at == self.length { self.repeats } else { 1 }
    }

    /// The chain with one more request, which is given by its hash.
    pub fn and(self, request: u64) -> Self {
        let length = self.length.saturating_add(1);
        if request == self.watched {
            Self { length, repeats: self.repeats.saturating_add(1), seen_at: length, ..self }
        } else if length / 2 >= self.seen_at {
            Self { length, watched: request, repeats: 1, seen_at: length }
        } else {
            Self { length, ..self }
        }
    }
}
