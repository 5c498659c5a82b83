//! Delta debugging: leaves out ever smaller stretches of a failed run's decisions.

use super::verdict::Finding;

/// A search for the fewest decisions with which a run still fails. It plays nothing itself: ask it
/// for a try, play that, and tell it the result.
#[derive(Clone, Debug)]
pub struct Shrinker {
    best: Vec<u64>,
    /// The kinds of decisions that are yet to be left out as a whole, the next one last.
    topics: Vec<Vec<u64>>,
    /// The number of tries that are left.
    tries: u32,
    /// The number of decisions that a try leaves out.
    stretch: usize,
    /// The position after the next stretch; 0 at the end of a pass. A pass begins at the end,
    /// because a run stays the same up to the first decision that is left out.
    end: usize,
    /// Whether a try of this pass has failed.
    has_shrunk: bool,
}

impl Shrinker {
    /// A search from the decisions before a failure, for a number of tries at most.
    pub fn new(decisions: Vec<u64>, tries: u32) -> Self {
        let count = decisions.len();
        Self {
            best: decisions,
            topics: Vec::new(),
            tries,
            stretch: count,
            end: count,
            has_shrunk: false,
        }
    }

    /// The same for a finding. It first tries to do without each kind of fault, which saves many tries.
    pub fn of(finding: &Finding, tries: u32) -> Self {
        Self::by_topics(&finding.decisions, &finding.by_topic, tries)
    }

    pub(super) fn by_topics(decisions: &[u64], topics: &[Vec<u64>], tries: u32) -> Self {
        let topics = topics.iter().rev().cloned().collect();
        Self { topics, ..Self::new(decisions.to_vec(), tries) }
    }

    /// The decisions that stay on in the next run; none when the search is over.
    pub fn next_try(&mut self) -> Option<Vec<u64>> {
        if self.tries == 0 || self.is_minimal() {
            return None;
        }
        if let Some(topic) = self.topics.last() {
            return Some(self.best.iter().copied().filter(|one| !topic.contains(one)).collect());
        }
        if self.end == 0 {
            let count = self.best.len();
            (self.stretch, self.end) = (self.stretch.min(count).div_ceil(2), count);
            self.has_shrunk = false;
        }
        Some([&self.best[..self.start()], &self.best[self.end..]].concat())
    }

    /// Takes the result of the last try: if it has failed in the same way, the decisions that took
    /// effect before the failure.
    pub fn tell(&mut self, used: Option<Vec<u64>>) {
        self.tries = self.tries.saturating_sub(1);
        if self.topics.pop().is_some() {
            if let Some(used) = used {
                (self.stretch, self.end, self.best) = (used.len(), used.len(), used);
            }
            return;
        }
        let start = self.start();
        if let Some(used) = used {
            (self.best, self.has_shrunk) = (used, true);
        }
        self.end = start.min(self.best.len());
    }

    /// The fewest decisions so far with which the run fails.
    pub fn best(&self) -> &[u64] {
        &self.best
    }

    /// Whether no single decision of [`Self::best`] can be left out.
    pub fn is_minimal(&self) -> bool {
        self.best.is_empty() || self.end == 0 && self.stretch == 1 && !self.has_shrunk
    }

    fn start(&self) -> usize {
        self.end.saturating_sub(self.stretch)
    }
}

#[cfg(test)]
mod tests {
    use super::Shrinker;

    #[test]
    fn only_the_decisions_that_are_needed_remain() {
        for needed in [&[][..], &[0], &[99], &[3, 50, 51, 98]] {
            let mut shrinker = Shrinker::new((0..100).collect(), 100);
            while let Some(on) = shrinker.next_try() {
                let fails = needed.iter().all(|decision| on.contains(decision));
                shrinker.tell(fails.then_some(on));
            }
            assert_eq!((shrinker.is_minimal(), shrinker.best()), (true, needed));
        }
    }

    #[test]
    fn the_tries_are_limited() {
        let (mut shrinker, mut tries) = (Shrinker::new((0..100).collect(), 5), 0);
        while shrinker.next_try().is_some() {
            tries += 1;
            shrinker.tell(None);
        }
        assert_eq!((shrinker.is_minimal(), tries), (false, 5));
    }
}
