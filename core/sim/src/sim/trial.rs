//! Trying actions that concern one server and undoing them, without cloning the whole world.

use super::agenda::Agenda;
use super::message::InFlight;
use super::network::position;
use super::world::World;
use kvraft_engine::types::NodeId;
use std::mem::{replace, swap, take};

/// Memory that one trial leaves to the next.
#[derive(Clone, Debug, Default)]
pub(crate) struct Spare(Vec<Option<InFlight>>);

impl World {
    /// Lets `trial` change the world inside `owner`, and then restores that world. The trial must
    /// change no server but `server`, and must not wait for anything that was scheduled before it.
    /// Events that were not taken yet are lost.
    pub(crate) fn try_at<O, T>(
        owner: &mut O,
        world_of: impl Fn(&mut O) -> &mut Self,
        server: NodeId,
        Spare(messages): &mut Spare,
        trial: impl FnOnce(&mut O) -> T,
    ) -> T {
        let world = world_of(owner);
        let node = world.nodes[position(server)].clone();
        messages.clone_from(&world.messages);
        let queue = replace(&mut world.queue, Agenda::new());
        // All other parts are small.
        let large = (take(&mut world.nodes), take(&mut world.messages));
        let rest = world.clone();
        (world.nodes, world.messages) = large;

        let result = trial(owner);

        let world = world_of(owner);
        swap(messages, &mut world.messages);
        let large = (take(&mut world.nodes), take(&mut world.messages));
        let events = world.take_events();
        *world = rest;
        (world.nodes, world.messages) = large;
        world.nodes[position(server)] = node;
        world.queue = queue;
        world.recycle(events);
        result
    }
}
