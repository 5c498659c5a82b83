//! What the operator of a server should know. The server goes on, and says so.

use super::session_rule::SessionRule;
use crate::types::{LogIndex, NodeId};
use std::fmt;

/// Something that the operator of a server should know. Its text names the way out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum KvWarning {
    /// The option `session_rule` or `sessions_max` has no effect, because the cluster has another rule.
    #[non_exhaustive]
    SessionRuleIgnored {
        /// The rule of the option.
        option: SessionRule,
        /// The last rule that this server knows.
        known: SessionRule,
    },
    /// A follower has lost entries that it had acknowledged. The leader sends them again.
    #[non_exhaustive]
    FollowerLostEntries {
        /// The follower.
        follower: NodeId,
        /// The last index that it had acknowledged.
        acknowledged: LogIndex,
    },
    /// The server has ignored a message that no server of its cluster can send.
    #[non_exhaustive]
    ImpossibleMessage {
        /// The sender.
        from: NodeId,
    },
    /// The server ignores the messages of a server that has started with other founders.
    #[non_exhaustive]
    OtherCluster {
        /// The sender.
        from: NodeId,
    },
    /// The server ignores the messages of a server that is no member, because one of the two does not
    /// name its cluster.
    #[non_exhaustive]
    UnknownCluster {
        /// The sender.
        from: NodeId,
    },
}

impl fmt::Display for KvWarning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::SessionRuleIgnored { option, known } => {
                let limit = if option.may_follow(known) { "" } else { ". A limit cannot end" };
                write!(
                    f,
                    "the options ask for `{option}`, but the log has `{known}`. Leave the option out, \
                     or call `propose_session_rule` on the leader{limit}"
                )
            }
            Self::FollowerLostEntries { follower, acknowledged } => write!(
                f,
                "{follower} has lost entries that it had acknowledged, up to index {acknowledged}. The \
                 leader sends them again. Check that {follower} stores its state, and restarts from it"
            ),
            Self::ImpossibleMessage { from } => write!(
                f,
                "a message of {from} contradicts this server's log, and is ignored. A server may have \
                 restarted without its state, and writes may be lost"
            ),
            Self::OtherCluster { from } => write!(
                f,
                "{from} is ignored, because its cluster has other founders than this server's. Stop the \
                 server that has started with the wrong list, and delete its state. To add that server, \
                 start it with an empty list"
            ),
            Self::UnknownCluster { from } => write!(
                f,
                "{from} is ignored, because this server does not know it as a member, and one of the two \
                 names no cluster. Upgrade all servers to 0.3.0 or later, and send the field `cluster` \
                 of each envelope"
            ),
        }
    }
}
