//! The order `begin`: a new cluster, or a run of the hunt, of a test or of a check up to a moment.

use super::orders::CLIENTS;
use super::refusal::{BAD_ORDER, Done, NotDone, valid};
use crate::hunt::{self, Faults};
use crate::node::clients::to_json;
use crate::node::decisions::Decisions;
use crate::node::failure::Result;
use crate::node::hunt::Hunt;
use crate::node::links::Links;
use crate::node::member::Member;
use crate::node::nodes::Nodes;
use crate::node::on_nodes::play_in;
use crate::node::run::is_always_wrong;
use crate::node::stages::Check;
use crate::node::world::{HANDED_OVER, NodeWorld};
use kvraft_sim::course::Test;
use serde_json::json;

/// The name of a run that is live from its beginning.
const NAME: &str = "Live";
/// The number of entries after which the nodes' own service takes a snapshot.
const SNAPSHOT_EVERY: u64 = 10;
/// The longest time for which a rehearsal waits for a leader, in ms.
const REHEARSAL: u64 = 5000;

pub struct Beginning {
    pub seed: u64,
    origin: Origin,
}

enum Origin {
    /// `service` is none if the nodes decide: their own service, or else Raft alone.
    New {
        servers: u32,
        service: Option<bool>,
    },
    Hunt {
        faults: Faults,
        only: Option<Vec<u64>>,
        from: u64,
    },
    Test {
        test: &'static Test,
        only: Option<Vec<u64>>,
        from: u64,
    },
    Check {
        check: &'static Check,
        only: Vec<u64>,
        from: u64,
    },
}

/// A world that is live, and how its beginning has gone.
pub struct Begun<'a> {
    pub world: NodeWorld<'a>,
    pub result: Result,
    /// Whether the trace leaves the writes out, as the run that was taken over did.
    pub omits_writes: bool,
}

impl Beginning {
    pub fn read(order: Member<'_, '_>) -> Done<Self> {
        let seed = order.get("seed").as_number().ok_or(BAD_ORDER)?;
        let Some(name) = valid(order.get("test").optional(Member::text))? else {
            let servers = valid(order.get("servers").below(8))?;
            let service = valid(order.get("service").optional(Member::flag))?;
            let origin = (servers > 0).then_some(Origin::New { servers, service });
            return Ok(Self { seed, origin: origin.ok_or(BAD_ORDER)? });
        };
        let from = valid(order.get("from").number())? / 1000;
        let number = |one: Member<'_, '_>| Ok(one.text()?.parse::<u64>().ok());
        let only = valid(order.get("only").optional(|only| only.list(number)))?;
        let only = only.map(|only| only.into_iter().collect::<Option<_>>().ok_or(BAD_ORDER));
        let only = only.transpose()?;
        let origin = if name == hunt::NAME {
            let faults = valid(order.get("faults").optional(Member::text))?;
            let faults = faults.map(|list| list.parse().map_err(|_| BAD_ORDER)).transpose()?;
            Origin::Hunt { faults: faults.unwrap_or_default(), only, from }
        } else if let Some(check) = Check::named(&name).filter(|check| check.stage() != "hunt") {
            Origin::Check { check, only: only.unwrap_or_else(|| vec![0]), from }
        } else {
            let test = Test::ALL.iter().find(|test| test.name == name);
            Origin::Test { test: test.ok_or(NotDone::Refused("no-such-run"))?, only, from }
        };
        Ok(Self { seed, origin })
    }

    pub fn name(&self) -> &'static str {
        match self.origin {
            Origin::New { .. } => NAME,
            Origin::Hunt { .. } => hunt::NAME,
            Origin::Test { test, .. } => test.name,
            Origin::Check { check, .. } => check.id,
        }
    }

    pub fn play<'a>(&self, mut nodes: Box<dyn Nodes + 'a>) -> Begun<'a> {
        let (seed, has_own_kinds) = (self.seed, has_own_kinds(&mut *nodes));
        let mut omits_writes = false;
        let (mut world, result) = match &self.origin {
            Origin::New { servers, service } => {
                let mut world = NodeWorld::owning(nodes, *servers, seed);
                let result = start(&mut world, *service);
                (world, result)
            }
            Origin::Hunt { faults, only, from } => {
                let hunt = Hunt::new(*faults, &mut *nodes);
                omits_writes = !hunt.has_persistence();
                hunt.play(seed, only.as_deref(), nodes, |world| world.handover = Some(*from))
            }
            Origin::Test { test, only, from } => {
                let mut world = NodeWorld::owning(nodes, test.servers, seed);
                world.decisions = only.as_deref().map(|only| Decisions::new(seed, Some(only)));
                world.handover = Some(*from);
                let result = play_in(test, &mut world, seed);
                (world, result)
            }
            Origin::Check { check, only, from } => {
                omits_writes = check.omits_writes();
                let (mut world, result) = check.play_until(seed, only, nodes, Some(*from));
                world.ends_storms = false;
                (world, result)
            }
        };
        world.trace.has_own_kinds |= has_own_kinds;
        // After a demand of the tester that was not met, the servers still live.
        let result = result.or_else(|failure| {
            let is_alive = failure.code == HANDED_OVER.code || !is_always_wrong(&failure);
            if is_alive { Ok(()) } else { Err(failure) }
        });
        if !world.is_live() {
            take_over(&mut world, result.is_ok());
        }
        Begun { world, result, omits_writes }
    }
}

/// Whether the nodes send kinds of their own. The first line of the trace must say that, so a short
/// calm run comes before it.
fn has_own_kinds(nodes: &mut dyn Nodes) -> bool {
    let mut world = NodeWorld::new(nodes, 3, 0);
    let mut goes_on = world.all().all(|server| world.begin_life(server).is_ok());
    let mut end = REHEARSAL;
    while goes_on {
        goes_on = world.handle_next(end) == Ok(true);
        if world.elections > 0 {
            end = end.min(world.now + REHEARSAL / 10);
        }
    }
    world.trace.has_own_kinds
}

fn start(world: &mut NodeWorld<'_>, service: Option<bool>) -> Result {
    world.network.links = Some(Links::default());
    if service != Some(false) {
        world.add_clients(CLIENTS);
        world.snapshot_every = Some(SNAPSHOT_EVERY);
    }
    let result = world.all().try_for_each(|server| world.begin_life(server));
    if !world.ledger.is_foreign {
        world.snapshot_every = None;
        if service.is_none() {
            world.callers.clear();
        }
    }
    result
}

/// Ends the faults and the script of a run. Its cuts stay, and its messages keep their fates.
fn take_over(world: &mut NodeWorld<'_>, goes_on: bool) {
    let pairs = world.all().flat_map(|from| world.all().map(move |to| (from, to)));
    world.cuts = pairs.filter(|&(from, to)| from != to && !world.are_linked(from, to)).collect();
    world.machines.iter_mut().for_each(|machine| machine.side = Some(0));
    world.callers.iter_mut().for_each(|caller| caller.side = None);
    (world.mix, world.decisions, world.handover) = (None, None, None);
    world.taught = None;
    world.network.links = Some(Links::default());
    if !goes_on {
        return;
    }
    if !world.callers.is_empty() {
        world.add_clients(CLIENTS);
    }
    let step = json!({ "step": "live", "text": "From here on, the run is live." });
    world.trace.object(world.now, "say", &step);
    let moving = world.network.moving().map(|(due, one)| (one.id, one.cargo.is_back(), due));
    for (id, is_back, due) in moving.collect::<Vec<_>>() {
        world.trace.flight(world.now, "release", id, is_back, Some(due));
    }
    for (request, time) in world.callers.iter().filter_map(|caller| caller.call.as_ref()) {
        let mut line = to_json(request);
        line["call"] = (*time).into();
        world.trace.object(world.now, "calling", &line);
    }
}
