//! Faults that follow events. A rare message is on its way for a few ms of a run, so a fault at a
//! random time hardly ever meets it.

use crate::nemesis::Nemesis;
use crate::nemesis::swarm::Task;
use crate::nemesis::swarm::cue::Cue;
use crate::nemesis::swarm::plan::{Treatment, Trigger};
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::swarm::watch::{Cued, Held, Sent};
use crate::sim::{Action, Address, MessageAction, MessageId, Node};
use kvraft_engine::types::NodeId;

impl Nemesis {
    pub(super) fn follow(&mut self, cued: Cued) {
        match cued {
            Cued::Next(held) => self.deliver_held(held),
            Cued::Elected(leader) => self.send_raw_requests(leader),
            Cued::Written => {
                let (trigger, server) = (self.rearm(Cue::Written), self.straggling_server());
                self.strike_after(&trigger, 0, server);
            }
            Cued::Inside(cue, server) => {
                let trigger = self.rearm(cue);
                self.strike_after(&trigger, 0, server);
            }
            Cued::Sent(sent) => {
                let trigger = self.rearm(Cue::Sent(sent.kind));
                let world = self.session.world();
                let message =
                    world.messages().find(|it| trigger.is_on_arrival && it.id == sent.message);
                let wait = message.map_or(0, |message| message.due.since(world.now()));
                self.treat(&trigger, sent);
                let (from, to) = sent.link;
                let ends =
                    if self.rng.chance(trigger.at_receiver) { (to, from) } else { (from, to) };
                if let (Address::Server(server), _) | (_, Address::Server(server)) = ends {
                    self.strike_after(&trigger, wait, server);
                }
            }
        }
    }

    /// The one of two random servers that has applied less, or a former leader that has not noticed.
    fn straggling_server(&mut self) -> NodeId {
        let two = [self.any_server(), self.any_server()];
        let world = self.session.world();
        let mut others = world.nodes().iter().filter(|node| Some(node.id()) != world.leader());
        let former = others.find(|node| node.raft().is_leader()).map(Node::id);
        let applied = |server: &NodeId| world.node(*server).map(|node| node.raft().last_applied());
        former.or(two.into_iter().min_by_key(applied)).unwrap_or(two[0])
    }

    /// The trigger for a kind of event. It rests for a while, so that the cluster can go on.
    fn rearm(&mut self, cue: Cue) -> Trigger {
        let trigger =
            self.state().plan.triggers[cue.position()].expect("only a trigger arms a cue");
        let again = self.session.world().now().plus(self.rng.between(1, trigger.source.interval));
        self.state_mut().watch.armed[cue.position()] = again;
        trigger
    }

    fn strike_after(&mut self, trigger: &Trigger, wait: u64, server: NodeId) {
        let ticks = wait + self.rng.between(0, trigger.delay);
        self.schedule(ticks, Task::Strike(trigger.source, server));
    }

    fn treat(&mut self, trigger: &Trigger, sent: Sent) {
        let copies = match trigger.treatment {
            Treatment::Pass => return,
            Treatment::Drop => return self.attempt(on(sent.message, MessageAction::Drop)),
            Treatment::Crowd => return self.crowd(sent),
            Treatment::Hold => None,
            Treatment::HoldUntilNext => Some(0),
            Treatment::Replay => Some(self.rng.scale(1, 30)),
        };
        if self.act(on(sent.message, MessageAction::Hold)).is_err() {
            return;
        }
        let (ticks, task) = match copies {
            None => (trigger.hold, Task::Act(on(sent.message, MessageAction::Release))),
            // The messages right after it say the same, so it waits for one after some time.
            Some(copies) => (trigger.hold / 8, Task::AwaitNext(Held { sent, copies })),
        };
        let ticks = self.rng.between(0, ticks);
        self.schedule(ticks, task);
    }

    /// Two inputs in one tick, so that the server is not told the time between them.
    fn crowd(&mut self, sent: Sent) {
        if let (_, Address::Server(receiver)) = sent.link {
            let (request, call) = (self.session.world().next_message(), self.call_at(receiver, 0));
            self.attempt(call);
            self.attempt(on(request, MessageAction::Deliver));
        }
        self.attempt(on(sent.message, MessageAction::Deliver));
    }

    fn deliver_held(&mut self, Held { sent, copies }: Held) {
        let Some(copies) = copies.checked_sub(1) else {
            return self.attempt(on(sent.message, MessageAction::Deliver));
        };
        let copy = self.session.world().next_message();
        self.attempt(on(sent.message, MessageAction::Copy));
        self.attempt(on(copy, MessageAction::Deliver));
        // Not in this tick, because the response to the copy may cause the next such message.
        self.schedule(1, Task::AwaitNext(Held { sent, copies }));
    }
}

fn on(message: MessageId, deed: MessageAction) -> Action {
    Action::Message { message, deed }
}
