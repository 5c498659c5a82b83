// node host.mjs MODULE TEST SEED OFF: prints the trace. The smallest host that makes a module of the tap repeat.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

const [file, test, seed, off] = process.argv.slice(2);
const BAD_FILE = 8;
const memory = () => Buffer.from(instance.exports.memory.buffer);
const put = (at, number) => memory().writeUInt32LE(number, at);
const strings = (name, list) => ({
  [`${name}_sizes_get`]: (count, size) => (put(count, list.length), put(size, list.join(' ').length + 1)),
  [`${name}_get`]: (pointers, at) => list.forEach((text, i) => (put(pointers + 4 * i, at), (at += memory().write(`${text}\0`, at)))),
});
const trace = [];
let clock = 946_684_800_000_000_000n;
const calls = {
  ...strings('args', ['raft.test', `-test.run=^${test}$`]),
  ...strings('environ', [`KVRAFT_SEED=${seed}`, `KVRAFT_OFF=${off}`]),
  random_get: (at, outputLength) => createHash('shake128', { outputLength }).update(`${seed} ${clock++}`).digest().copy(memory(), at),
  clock_time_get: (_clock, _precision, at) => memory().writeBigUInt64LE((clock += 1000n), at),
  poll_oneoff: (_subscriptions, _events, _count, fired) => put(fired, 0),
  fd_write(to, list, _one, written) {
    const [at, length] = [memory().readUInt32LE(list), memory().readUInt32LE(list + 4)];
    if (to === 1) trace.push(memory().toString('utf8', at, at + length));
    put(written, length);
  },
  proc_exit(code) {
    process.exitCode = code;
    throw new Error('exit');
  },
};
const system = new Proxy(calls, { get: (_, name) => (...args) => (name in calls ? (calls[name](...args), 0) : BAD_FILE) });
const { instance } = await WebAssembly.instantiate(readFileSync(file), { wasi_snapshot_preview1: system });
try {
  instance.exports._start();
} catch (error) {
  if (process.exitCode === undefined) throw error;
}
process.stdout.write(trace.join(''));
