//! Which behaviour a server has where a release has improved it.

/// A stored run of the simulator must repeat exactly. So an improvement that would change such a run
/// belongs to a new revision, and the simulator keeps the first one unless a run asks for another.
/// All other programs get the latest revision. Servers of different revisions work together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Revision {
    /// The behaviour of release 0.1.5.
    R1,
    /// The behaviour from release 0.1.6 on.
    #[default]
    R2,
}
