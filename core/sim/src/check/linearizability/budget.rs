//! The limit on the work of a check.

/// The steps that a check may still make. A step is about the work of trying one operation in one
/// state.
pub struct Budget<'a> {
    left: u64,
    spent: u64,
    progress: &'a dyn Fn(u64),
}

/// The number of steps between two reports of progress.
const REPORT_EVERY: u64 = 1 << 16;

impl<'a> Budget<'a> {
    /// A budget of `steps` steps.
    pub fn new(steps: u64) -> Self {
        Self::with_progress(steps, &|_| {})
    }

    /// The same. From time to time, it calls `progress` with the number of steps made.
    pub fn with_progress(steps: u64, progress: &'a dyn Fn(u64)) -> Self {
        Self { left: steps, spent: 0, progress }
    }

    /// The number of steps that are left.
    pub fn left(&self) -> u64 {
        self.left
    }

    /// The number of steps made.
    pub fn spent(&self) -> u64 {
        self.spent
    }

    /// Counts steps. None if fewer are left, which are then used up.
    pub(crate) fn spend(&mut self, steps: usize) -> Option<()> {
        let (before, made) = (self.spent, self.left.min(steps as u64));
        (self.left, self.spent) = (self.left - made, before + made);
        if before / REPORT_EVERY < self.spent / REPORT_EVERY {
            (self.progress)(self.spent);
        }
        (made == steps as u64).then_some(())
    }

    /// Does some work with at most `most` of the steps.
    pub(crate) fn part<T>(&mut self, most: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let kept = self.left.saturating_sub(most);
        self.left -= kept;
        let result = work(self);
        self.left += kept;
        result
    }
}
