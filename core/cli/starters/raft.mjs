// Drop this file on the page, or run it: kvraft-lab test --test Hello -- node raft.mjs

/** One life of a server. Keep all variables here: a crash must clear them. */
export default class Raft {
  constructor({ me, servers, saved }) {
    this.me = me;
    this.peers = [...Array(servers).keys()].filter((server) => server !== me);
    [this.term, this.vote, this.role] = [saved.term, saved.vote, 'follower'];
  }

  step(line) {
    const out = {};
    const heard = line.message ?? line.response;
    if (heard?.term > this.term) [this.term, this.vote, this.role] = [heard.term, null, 'follower'];
    if (line.init || line.timer) out.timer = 300 + (line.random % 300);
    if (line.timer) {
      [this.term, this.vote, this.role] = [this.term + 1, this.me, 'candidate'];
      out.send = this.peers.map((to) => ({ to, kind: 'vote', term: this.term, lastLogIndex: 0, lastLogTerm: 0 }));
    } else if (line.message) {
      // Your part: handle each kind as in Figure 2. This refuses everything.
      out.response = { term: this.term, voteGranted: false, success: false };
    } else if (line.response) {
      // Your part: count the votes. line.sent is your request.
      out.say = `a response from S${line.from}`;
    }
    // Your part: a leader appends line.start to its log, and sets out.index.
    out.save = { term: this.term, vote: this.vote };
    out.state = { role: this.role, term: this.term, vote: this.vote };
    return out;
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
