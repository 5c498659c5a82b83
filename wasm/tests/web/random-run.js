// Drives five servers and four Clerks through their JavaScript interface, with random loss, delay, copies, restarts,
// compaction and changes of members. All that is sent or stored goes through JSON. store.rs checks the history.

const IDS = [1, 2, 3, 4, 5];
const FOUNDERS = [1, 2, 3];
const KEYS = ['x', 'y'];
/** The ticks with faults, and the most ticks that the cluster may need afterwards. */
const [FAULTY, PATIENCE] = [8000, 30_000];
/** Half of the servers' steps end between two ticks. */
const STEP = 4.5;

/** How often these have happened in all runs. */
const counts = { lost: 0, restart: 0, 'lost write': 0, restored: 0, 'new leader': 0, removal: 0, unknown: 0, ok: 0 };

export function rareEvents() {
  return Object.keys(counts).filter((name) => counts[name] < 5);
}

/** Returns the history as JSON Lines. Throws if the cluster does not recover. */
export function randomRun(classes, seed, mistake) {
  const run = new Run(classes, seed, mistake);
  while (run.now < FAULTY) run.step(true);
  run.recover();
  return run.history.map((call) => JSON.stringify(call)).join('\n');
}

const copy = (value) => JSON.parse(JSON.stringify(value));

/** A server with its disk. A write becomes durable some ticks later, and a crash loses it before that. */
class Machine {
  constructor(run, id) {
    Object.assign(this, { run, id, starts: 0, disk: new run.classes.Durable() });
    this.start();
  }

  start() {
    const { id, run } = this;
    const servers = FOUNDERS.includes(id) ? FOUNDERS : [];
    const durable = copy(this.disk.state());
    this.server = new run.classes.Server({ id, servers, durable, start_id: this.starts++, ...run.options });
    Object.assign(this, { writes: [], sends: [], durable: 0 });
  }

  crash() {
    counts['lost write'] += this.writes.length;
    this.server.free();
    this.server = undefined;
  }

  step() {
    const { server, run } = this;
    if (this.writes.length > 0 && run.chance(0.4)) {
      for (const write of this.writes.splice(0)) this.durable = this.disk.apply(copy(write));
      server.persisted(this.durable);
    }
    for (const effect of server.take_effects()) {
      if (effect.kind.startsWith('persist-')) this.writes.push(effect);
      if (effect.kind === 'send') this.sends.push(effect);
      if (effect.kind === 'reply') run.send({ reply: effect });
      if (effect.kind === 'restored') counts.restored += 1;
      if (effect.kind === 'event' && !FOUNDERS.includes(this.id) && server.role() === 'leader') counts['new leader']++;
    }
    for (const { after, envelope } of this.sends) if (after <= this.durable) run.send({ to: envelope.to, envelope });
    this.sends = this.sends.filter(({ after }) => after > this.durable);
  }
}

class Run {
  now = 0;
  history = [];
  network = [];
  isolated = undefined;

  constructor(classes, seed, mistake) {
    Object.assign(this, { classes, mistake, state: Math.imul(seed, 0x9e3779b9) });
    this.options = {
      seed: String(seed),
      production: true,
      max_raft_state: this.pick([100, 600]),
      message_bytes: this.pick([undefined, 64]),
      ...this.pick([{}, { sessions_max: 3 }, { session_rule: {} }, { session_rule: { sessions_max: 3 } }]),
    };
    this.loss = this.pick([0.01, 0.05, 0.15]);
    this.machines = IDS.map((id) => new Machine(this, id));
    const patience = { give_up_after: this.pick([undefined, 700]) };
    this.clients = [1, 2, 3, 4].map((id) => ({ clerk: new classes.Clerk({ id, servers: FOUNDERS, ...patience }) }));
  }

  /** A number from 0 to 1, by xorshift. */
  random() {
    this.state ^= this.state << 13;
    this.state ^= this.state >>> 17;
    this.state ^= this.state << 5;
    return (this.state >>> 0) / 2 ** 32;
  }

  chance = (probability) => this.random() < probability;
  pick = (items) => items[Math.floor(this.random() * items.length)];
  running = () => this.machines.filter(({ server }) => server !== undefined);
  leader = () => this.running().find(({ server }) => server.role() === 'leader')?.server;

  send(message) {
    const { envelope } = message;
    if (this.chance(this.loss) || (envelope && [envelope.from, envelope.to].includes(this.isolated))) {
      counts.lost += 1;
      return;
    }
    for (let copies = this.chance(0.02) ? 2 : 1; copies > 0; copies--) {
      this.network.push({ due: this.now + this.random() * (this.chance(0.03) ? 600 : 12), ...copy(message) });
    }
  }

  step(isFaulty) {
    this.now += STEP;
    for (const { server } of this.running()) server.tick(STEP);
    for (const { clerk } of this.clients) clerk.tick(STEP);
    const arrived = this.network.filter(({ due }) => due <= this.now);
    this.network = this.network.filter(({ due }) => due > this.now);
    for (const { to, envelope, request, reply } of arrived) {
      if (envelope) this.machines[to - 1].server?.receive(envelope);
      if (request) this.machines[to - 1].server?.propose(request);
      if (reply) this.clients[reply.client - 1].clerk.receive(reply);
    }
    if (isFaulty) this.disturb();
    for (const machine of this.running()) machine.step();
    for (const client of this.clients) {
      this.stepClient(client);
      if (isFaulty && !client.clerk.is_busy() && this.chance(0.2)) this.call(client, this.randomCall());
    }
  }

  disturb() {
    const machine = this.pick(this.machines);
    if (machine.server === undefined && this.chance(0.1)) {
      machine.start();
      counts.restart += 1;
    } else if (machine.server !== undefined && this.chance(0.006)) machine.crash();
    if (this.chance(0.005)) this.isolated = this.pick([undefined, this.leader()?.id(), machine.id]);
    if (this.chance(0.002)) this.leader()?.transfer_leadership(machine.id);
    if (this.chance(0.005)) {
      const voters = IDS.filter(() => this.chance(0.7));
      const learners = IDS.filter((id) => !voters.includes(id) && this.chance(0.5));
      this.leader()?.change_membership(voters, learners);
      const members = this.leader()?.members();
      if (members?.outgoing.some((id) => !members.voters.includes(id))) counts.removal += 1;
    }
  }

  randomCall() {
    const [key, value] = [this.pick(KEYS), `${this.history.length},`];
    const expected = this.pick(this.running())?.server.read_local(key) ?? '';
    const get = { op: 'get', key, via: this.pick(['log', 'index', 'lease', 'version']) };
    const append = { op: 'append', key, value };
    const others = [
      { op: 'put', key, value },
      { op: 'cas', key, expected, value },
      { op: 'delete', key },
    ];
    return this.pick([get, get, get, append, append, ...others]);
  }

  call(client, call) {
    const { op, ...fields } = call;
    client.command = { [op]: op === 'cas' ? { key: call.key, expected: call.expected, new: call.value } : fields };
    client.call = { client: client.clerk.id(), call: 2 * this.now, ...call };
    this.history.push(client.call);
    client.clerk.call(client.command);
  }

  stepClient({ clerk, call, command }) {
    for (const effect of clerk.take_effects()) {
      if (effect.kind === 'send') this.send({ to: effect.to, request: effect.request });
      else if (this.mistake === 'repeats-calls' && effect.outcome === 'unknown') clerk.call(command);
      else {
        counts[effect.outcome === 'unknown' ? 'unknown' : 'ok'] += 1;
        Object.assign(call, { return: 2 * this.now, answer: this.answer(call, effect) });
      }
    }
  }

  /** The answer as a history has it. */
  answer({ key }, { outcome, text, error, actual, version }) {
    if (outcome === 'value' && this.mistake === 'reads-locally') {
      return { value: this.pick(this.running())?.server.read_local(key) ?? text };
    }
    if (outcome === 'value') return { value: text, version };
    if (outcome === 'failed') return error === 'ErrCasFailed' ? { actual } : error;
    return outcome === 'ok' ? 'ok' : 'maybe';
  }

  /** Ends the faults. Then each key must be read, and all voters must get the same values. */
  recover() {
    Object.assign(this, { loss: 0, isolated: undefined });
    for (const machine of this.machines) if (machine.server === undefined) machine.start();
    // The founders may all be removed, and know no leader.
    for (const { clerk } of this.clients) for (const id of IDS) clerk.add_server(id);
    this.until('the calls return', () => this.clients.every(({ clerk }) => !clerk.is_busy()));
    const [client] = this.clients;
    for (const key of KEYS) {
      do {
        this.call(client, { op: 'get', key, via: 'log' });
        this.until('a Get is answered', () => client.call.return !== undefined);
      } while (client.call.answer === 'maybe');
    }
    this.until('the voters agree', () => {
      const voters = this.leader()?.members().voters ?? [];
      const stores = voters.map((id) => KEYS.map((key) => this.machines[id - 1].server.read_local(key)));
      return new Set(stores.map((store) => JSON.stringify(store))).size === 1;
    });
  }

  until(what, holds) {
    while (!holds()) {
      if (this.now > FAULTY + PATIENCE) throw new Error(`It takes too long until ${what}.`);
      this.step(false);
    }
  }
}
