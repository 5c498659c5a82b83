//! Raft, with one file for each rule or mechanism. Most tests drive single servers by hand.

mod catch_up;
mod elections;
mod impossible;
mod instant_disk;
mod membership;
mod paper;
mod pre_votes;
mod prefixes;
mod quiet;
mod read_limits;
mod reads;
mod rejoin;
mod restarts;
mod rounds;
mod slow_snapshots;
mod snapshots;
mod transfer;
