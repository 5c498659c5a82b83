//! The frames between the driver and its peers. Most messages of Raft pass unchanged.

use super::Driver;
use super::calls::Asker;
use super::votes::election_of;
use crate::failure::Cause;
use crate::loss::Loss;
use crate::running::Halt;
use crate::service::Service;
use crate::wire::{Frame, Origin};
use kvraft_engine::raft::{Envelope, Input, Message};
use kvraft_engine::types::EntryId;

impl<S: Service> Driver<S> {
    pub(super) fn receive(&mut self, origin: Origin, frame: Frame<S>) -> Result<(), Halt> {
        let (id, peer) = (self.options.id, origin.id);
        if !self.peers.hears(origin) {
            self.complain_of_double(origin, &frame);
            return Ok(());
        }
        self.metrics.messages_received += u64::from(frame.envelope().is_some());
        match frame {
            Frame::Message(envelope) => self.receive_message(envelope)?,
            Frame::Vote(vote, loss) => self.count_vote(vote, Some(loss)),
            Frame::Ask(ticket, ask) => self.asked(ask, Asker::Peer(peer, ticket)),
            Frame::Tell(ticket, tell) => self.told(peer, ticket, tell),
            Frame::Card(card) => drop(self.meet(&card)?),
            Frame::Acknowledged(last) => {
                if self.votes.loss.is_none_or(|known| known.last < last) {
                    log::error!(
                        "{id} has acknowledged entry {} to {peer}, but no longer has it. Its folder \
                         may be an old copy",
                        last.index.0
                    );
                }
                self.note_loss(Loss { last, is_certain: true });
            }
            Frame::DigestBy(method, index, digest) => self.note_digest(peer, method, index, digest),
            Frame::Fitness(unfit) => {
                self.fitness.note(origin, unfit);
                self.judge_state();
            }
            Frame::Borrow(after) => self.lend(peer, after),
            Frame::Incarnation(_) | Frame::Unused => {}
        }
        Ok(())
    }

    fn receive_message(&mut self, envelope: Envelope<S::Proposal>) -> Result<(), Halt> {
        match &envelope.message {
            &(Message::RequestVote { last, .. } | Message::RequestPreVote { last, .. }) => {
                self.hear_candidate(envelope, last);
            }
            Message::RequestVoteResponse { .. } | Message::RequestPreVoteResponse { .. } => {
                self.count_vote(envelope, None);
            }
            Message::AppendEntries { prev, entries, .. } => {
                let ids = (1..)
                    .zip(&**entries)
                    .map(|(at, it)| EntryId::new(prev.index.plus(at), it.term));
                self.protect_committed(&envelope, std::iter::once(*prev).chain(ids))?;
                if let Some(request) = self.throttle(envelope) {
                    self.step(Input::Receive(request));
                }
            }
            &Message::AppendEntriesResponse { outcome, .. } => {
                self.hear_follower(envelope, outcome);
            }
            Message::InstallSnapshot { last, .. } => {
                self.protect_committed(&envelope, std::iter::once(*last))?;
                self.receive_chunk(envelope);
            }
            Message::InstallSnapshotResponse { .. } => self.hear_receiver(envelope),
            Message::TimeoutNow | Message::ReadIndex { .. } | Message::ReadIndexResponse { .. } => {
                self.step(Input::Receive(envelope));
            }
        }
        Ok(())
    }

    /// Stops the server if a leader's log, which has these entries, lacks a committed one. Raft would
    /// overwrite what may be the last copy.
    fn protect_committed(
        &self,
        request: &Envelope<S::Proposal>,
        ids: impl Iterator<Item = EntryId>,
    ) -> Result<(), Halt> {
        let log = self.raft.log();
        let mut committed = ids.take_while(|id| id.index <= self.raft.commit_index());
        let differs = |id: &EntryId| {
            log.term_at(id.index).map_or(id.term > log.base().term, |own| own != id.term)
        };
        match committed.find(differs) {
            Some(other) if request.term >= self.raft.current_term() => Err(Halt::Failed(Cause::CommitLost.error(format!(
                "{} tells {} to remove entry {}, which is committed. The other servers have lost \
                 writes, perhaps through an old copy of a folder. Keep {}: it still has them, and \
                 `{}` makes a cluster from it",
                request.from,
                request.to,
                other.index.0,
                self.options.folder.display(),
                S::RESTORE
            )))),
            _ => Ok(()),
        }
    }

    pub(super) fn send(&mut self, mut envelope: Envelope<S::Proposal>) {
        if let Message::InstallSnapshot { last, .. } = envelope.message {
            return self.send_snapshot(envelope, last);
        }
        if let Message::InstallSnapshotResponse { last, next_offset } = &mut envelope.message {
            *next_offset = self.download.as_ref().map_or(0, |it| it.written_of(*last));
        }
        self.transmit(envelope);
    }

    pub(super) fn transmit(&mut self, envelope: Envelope<S::Proposal>) {
        let to = envelope.to;
        let is_queued = if election_of(&envelope).is_some() {
            self.peers.send(to, &self.vote_frame(envelope))
        } else {
            self.peers.send(to, &Frame::Message(envelope))
        };
        self.metrics.messages_sent += u64::from(is_queued);
        self.metrics.messages_dropped += u64::from(!is_queued);
    }
}
