//! Raft, with one file for each rule or mechanism. Most tests drive single servers by hand.

mod elections;
mod instant_disk;
mod membership;
mod paper;
mod pre_votes;
mod prefixes;
mod quiet;
mod reads;
mod rejoin;
mod rounds;
mod snapshots;
mod transfer;
