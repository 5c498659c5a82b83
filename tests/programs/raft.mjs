// A whole Raft as a node, for the tests of live runs. Arguments switch its habits on:
// node raft.mjs no-op prevote single lazy slow

const HABITS = new Set(globalThis.process?.argv.slice(2));
const [HEARTBEAT, TIMEOUT] = HABITS.has('slow') ? [250, 1200] : [100, 300];

export default class Raft {
  constructor({ me, servers, saved }) {
    [this.me, this.servers] = [me, servers];
    this.peers = [...Array(servers).keys()].filter((server) => server !== me);
    [this.term, this.vote, this.role] = [saved.term, saved.vote, 'follower'];
    this.snapshot = saved.snapshot ?? { index: 0, term: 0, data: '' };
    this.log = saved.log;
    this.commit = this.snapshot.index;
    this.applied = this.snapshot.index;
    this.heardAt = -Infinity;
  }

  get last() {
    return this.snapshot.index + this.log.length;
  }

  entry(index) {
    return index === this.snapshot.index ? this.snapshot : this.log[index - this.snapshot.index - 1];
  }

  step(line) {
    [this.line, this.out] = [line, { send: [], apply: [], save: {} }];
    const { message, response, sent, from } = line;
    const heard = message ?? response;
    if (heard?.term > this.term && message?.kind !== 'prevote') this.enter(heard.term, null);
    if (line.init) this.wait();
    else if (line.timer) this.expire();
    else if (message) this.out.response = { ...this.handle(from, message), term: this.term };
    else if (response) this.count(from, sent, response);
    else if (line.snapshot) this.compact({ ...line.snapshot, term: this.entry(line.snapshot.index)?.term });
    else if (this.role === 'leader') this.out.index = this.accept(line.start);
    while (this.applied < this.commit) {
      this.applied += 1;
      this.out.apply.push({ index: this.applied, command: this.entry(this.applied).command });
    }
    const state = { role: this.role, term: this.term, vote: this.vote, commit: this.commit };
    if (this.role === 'leader') Object.assign(state, { next: this.next, match: this.match });
    const { save, ...out } = this.out;
    return { ...out, state, ...(Object.keys(save).length > 0 && { save }) };
  }

  wait() {
    this.out.timer = TIMEOUT + (this.line.random % TIMEOUT);
  }

  enter(term, vote) {
    if (this.role === 'leader') this.wait();
    [this.term, this.vote, this.role, this.ballot] = [term, vote, 'follower', undefined];
    Object.assign(this.out.save, { term, vote });
  }

  expire() {
    if (this.role === 'leader') this.beat();
    else this.ask(HABITS.has('prevote') ? 'prevote' : 'vote');
  }

  ask(kind) {
    const term = this.term + 1;
    if (kind === 'vote') {
      this.enter(term, this.me);
      this.role = 'candidate';
    }
    this.ballot = { kind, term, voters: new Set() };
    const request = { kind, term, lastLogIndex: this.last, lastLogTerm: this.entry(this.last).term };
    this.out.send.push(...this.peers.map((to) => ({ to, ...request })));
    this.wait();
    this.tally(this.me);
  }

  tally(voter) {
    if (this.ballot.voters.add(voter).size * 2 <= this.servers) return;
    if (this.ballot.kind === 'prevote') {
      this.ask('vote');
      return;
    }
    [this.role, this.ballot] = ['leader', undefined];
    this.next = Array(this.servers).fill(this.last + 1);
    this.match = Array(this.servers).fill(0);
    if (HABITS.has('no-op')) this.write(this.last + 1, [{ term: this.term, command: null }]);
    this.beat();
  }

  beat() {
    for (const peer of this.peers) this.replicate(peer);
    this.out.timer = HEARTBEAT;
  }

  replicate(to) {
    const { index, term, data } = this.snapshot;
    const prev = this.next[to] - 1;
    if (prev < index) {
      this.out.send.push({
        to,
        kind: 'snapshot',
        term: this.term,
        lastIncludedIndex: index,
        lastIncludedTerm: term,
        data,
      });
      return;
    }
    const entries = this.log.slice(prev - index, HABITS.has('single') ? prev - index + 1 : undefined);
    const before = { prevLogIndex: prev, prevLogTerm: this.entry(prev).term };
    this.out.send.push({ to, kind: 'append', term: this.term, ...before, entries, leaderCommit: this.commit });
  }

  accept(command) {
    this.write(this.last + 1, [{ term: this.term, command }]);
    if (!HABITS.has('lazy')) this.beat();
    this.advance();
    return this.last;
  }

  write(from, entries) {
    this.log.splice(from - this.snapshot.index - 1, Infinity, ...entries);
    Object.assign(this.out.save, { from, log: entries });
  }

  compact(snapshot) {
    if (snapshot.index <= this.snapshot.index) return;
    const isKnown = this.entry(snapshot.index)?.term === snapshot.term;
    this.log = isKnown ? this.log.slice(snapshot.index - this.snapshot.index) : [];
    this.snapshot = snapshot;
    Object.assign(this.out.save, { snapshot, log: this.log });
  }

  handle(from, request) {
    if (request.kind.endsWith('vote')) return { voteGranted: this.grants(from, request) };
    if (request.term < this.term) return { success: false };
    [this.role, this.ballot, this.heardAt] = ['follower', undefined, this.line.now];
    this.wait();
    return request.kind === 'append' ? this.append(request) : this.install(request);
  }

  grants(candidate, { kind, term, lastLogIndex, lastLogTerm }) {
    const isFit = (lastLogTerm - this.entry(this.last).term || lastLogIndex - this.last) >= 0;
    const hasLeader = this.role === 'leader' || this.line.now - this.heardAt < TIMEOUT;
    if (kind === 'prevote') return isFit && term > this.term && !hasLeader;
    if (!isFit || term < this.term || (this.vote ?? candidate) !== candidate) return false;
    this.enter(term, candidate);
    this.wait();
    return true;
  }

  append({ prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    if (prevLogIndex > this.last) return { success: false, conflictIndex: this.last + 1 };
    if (prevLogIndex >= this.snapshot.index && this.entry(prevLogIndex).term !== prevLogTerm) return { success: false };
    const isNew = ({ term }, i) =>
      prevLogIndex + i >= this.snapshot.index && this.entry(prevLogIndex + i + 1)?.term !== term;
    const first = entries.findIndex(isNew);
    if (first >= 0) this.write(prevLogIndex + first + 1, entries.slice(first));
    this.commit = Math.max(this.commit, Math.min(leaderCommit, prevLogIndex + entries.length));
    return { success: true };
  }

  install({ lastIncludedIndex: index, lastIncludedTerm: term, data }) {
    if (index <= this.commit) return {};
    this.compact({ index, term, data });
    [this.commit, this.applied] = [index, index];
    this.out.apply.push({ index, snapshot: data });
    return {};
  }

  count(from, request, response) {
    if (request.kind === this.ballot?.kind && request.term === this.ballot.term && response.voteGranted)
      this.tally(from);
    else if (this.role === 'leader' && request.term === this.term && !request.kind.endsWith('vote')) {
      if (request.kind === 'snapshot' || response.success) {
        const held = request.lastIncludedIndex ?? request.prevLogIndex + request.entries.length;
        this.match[from] = Math.max(this.match[from], held);
        this.next[from] = this.match[from] + 1;
        this.advance();
      } else if (request.prevLogIndex === this.next[from] - 1) {
        this.next[from] = Math.max(this.match[from] + 1, response.conflictIndex ?? request.prevLogIndex);
        if (!HABITS.has('lazy')) this.replicate(from);
      }
    }
  }

  advance() {
    const held = [this.last, ...this.peers.map((peer) => this.match[peer])].toSorted((a, b) => b - a);
    const index = held[Math.floor(this.servers / 2)];
    if (index > this.commit && this.entry(index).term === this.term) this.commit = index;
  }
}

// The page does this itself.
if (globalThis.process) {
  let raft;
  (await import('node:readline')).createInterface({ input: process.stdin }).on('line', (text) => {
    const line = JSON.parse(text);
    if (line.init) raft = new Raft(line.init);
    process.stdout.write(`${JSON.stringify({ line: line.line, ...raft.step(line) })}\n`);
  });
}
