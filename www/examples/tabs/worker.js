// The driver of this tab's Clerk and server. A BroadcastChannel is their network.
import init, { Clerk, Durable, Server } from 'kvraft-wasm/server';

import { openDisk } from './disk.js';

/** @typedef {{ id: number, role: string, term: number, leader: number | undefined, committed: number, store: (string | undefined)[][], log: ReturnType<Server['log']> }} View */

const SERVERS = [1, 2, 3];
const NAME = 'kvraft-tabs';
const ready = init();
/** The page's commands, which may arrive before the module is ready. @type {import('kvraft-wasm/server').Command[]} */
const commands = [];
onmessage = ({ data }) => commands.push(data);

// An error stops the tab's server, as a crash would. It must not go on after a write has failed.
function stop(/** @type {unknown} */ error) {
  reportError(error);
  close();
}
ready.then(runClerk).then(takeFreeId).then(runServer).catch(stop);

/** Returns a function that gives `machine` the time that has passed. One tick is a millisecond. */
function clockOf(/** @type {Server | Clerk} */ machine) {
  let last = performance.now();
  return () => {
    const now = performance.now();
    machine.tick(now - last);
    last = now;
  };
}

function runClerk() {
  const clerk = new Clerk({ servers: SERVERS, retry_after: 300 });
  const [channel, tick] = [new BroadcastChannel(NAME), clockOf(clerk)];
  channel.onmessage = ({ data: { reply } }) => reply && clerk.receive(reply);
  setInterval(() => {
    tick();
    try {
      for (const command of commands.splice(0)) clerk.call(command);
    } catch (error) {
      postMessage({ result: String(error) }); // such as a key that is too long
    }
    for (const effect of clerk.take_effects()) {
      if (effect.kind === 'send') channel.postMessage({ to: effect.to, request: effect.request });
      else postMessage({ result: effect.outcome === 'ok' ? 'OK' : effect.text });
    }
  }, 10);
}

/** Locks an id for the life of this tab. Two tabs with one id could vote twice in a term. */
async function takeFreeId() {
  for (const id of SERVERS) {
    const isMine = await new Promise((resolve, reject) => {
      const hold = (/** @type {Lock | null} */ lock) =>
        (resolve(lock !== null), lock && new Promise(() => {}));
      navigator.locks.request(`${NAME}-${id}`, { ifAvailable: true }, hold).catch(reject);
    });
    if (isMine) return id;
  }
  return undefined;
}

async function runServer(/** @type {number | undefined} */ id) {
  if (id === undefined) return postMessage({});
  const disk = await openDisk(`${NAME}-${id}`);
  const durable = new Durable(disk.stored);
  const timing = { election_timeout_min: 500, election_timeout_max: 1000, heartbeat_interval: 100 };
  // A small log shows snapshots soon. `sessions_max` is for the logs that the example of release 0.1.5 has stored.
  const options = { ...timing, max_raft_state: 300, sessions_max: 100 };
  const server = new Server({ id, servers: SERVERS, durable: durable.binary_state(), ...options });
  const [channel, tick] = [new BroadcastChannel(NAME), clockOf(server)];
  /** The messages that wait for a write. @type {{ after: number, envelope: { to: number } }[]} */
  let held = [];
  /** The last write that the server has asked for, that is being saved, and that is on the disk. */
  let [written, saving, saved] = [0, 0, 0];

  /** Gives the server the time and then an input, and carries out its effects. */
  function step(input = () => {}) {
    tick();
    input();
    for (const effect of server.take_binary_effects()) {
      if (effect.kind.startsWith('persist-')) written = durable.apply(effect);
      if (effect.kind === 'send') held.push(effect);
      if (effect.kind === 'event' && effect.warning) console.warn(effect.text);
      if (effect.kind === 'reply') channel.postMessage({ reply: effect });
    }
    for (const { after, envelope } of held) if (after <= saved) channel.postMessage({ to: envelope.to, envelope });
    held = held.filter(({ after }) => after > saved);
    if (saving === saved && written > saved) save().catch(stop);
  }

  async function save() {
    saving = written;
    await disk.save(durable.binary_state());
    saved = saving;
    step(() => server.persisted(saved));
  }

  channel.onmessage = ({ data: { to, envelope, request } }) => {
    if (to === id) step(() => (envelope ? server.receive(envelope) : server.propose(request)));
  };
  setInterval(() => {
    step();
    const [role, term, leader, committed] = [server.role(), server.term(), server.leader(), server.commit_index()];
    const store = server.keys().map((key) => [key, server.read_local(key)]);
    postMessage({ view: { id, role, term, leader, committed, store, log: server.log() } });
  }, 50);
}
