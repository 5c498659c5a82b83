/** The failovers of a run that grows: a leader crashes or freezes, and another server is elected. No DOM. */
import type { HappeningView } from '../../engine/evidence.ts';
import type { Recording } from '../trace/recording.ts';
import type { Stretch } from '../feed/playhead.ts';

export interface Failover {
  /** The numbers in the names of the two leaders. */
  readonly old: number;
  readonly successor: number;
  /** The time of the old leader's last recorded message. The trace has only the time at which its failure was noticed. */
  readonly from: number;
  /** The times at which the successor became a candidate, and the leader. */
  readonly candidacy: number;
  readonly to: number;
  /** The record of the election. */
  readonly record: number;
}

/** A leader with its election, and the record of its failure. */
interface Leader extends Pick<Failover, 'candidacy' | 'to' | 'record'> {
  readonly server: number;
  failure?: number | undefined;
}

/** The most records that are searched for a leader's last message. */
const SEARCHED = 3000;
/** The ms that a replay adds around the election, for PreVote and the first entry. */
const AROUND = 5;
/** The real ms that a replay gives to the wait for a timer, and to the election. */
const REPLAY = { wait: 3000, election: 7000 };
/** The most steps into which a replay divides the election. */
const STEPS = 30;

export class Failovers {
  /** Oldest first. */
  readonly all: Failover[] = [];
  #leader: Leader | undefined;
  /** The leader before it, until that fails or steps down: a failure may be noticed only after the election. */
  #old: Leader | undefined;
  readonly #candidacies = new Map<number, number>();

  add(happenings: readonly HappeningView[], recording: Recording): void {
    for (const { kind, server = 0, time, record } of happenings) {
      const own = [this.#leader, this.#old].find((one) => one?.server === server);
      if (kind === 'election') this.#candidacies.set(server, time);
      if (own && (kind === 'crashed' || kind === 'paused')) own.failure ??= record;
      if (own && kind === 'resumed') own.failure = undefined;
      if (own === this.#old && kind === 'stepped-down') this.#old = undefined;
      if (kind === 'elected') {
        this.#old = this.#leader;
        this.#leader = { server, candidacy: this.#candidacies.get(server) ?? time, to: time, record };
      }
      this.#complete(recording);
    }
  }

  #complete(recording: Recording): void {
    const old = this.#old;
    if (old?.failure === undefined || this.#leader === undefined) return;
    this.#old = undefined;
    const { server: successor, candidacy, to, record } = this.#leader;
    const from = lastMessage(recording, old.server, old.failure);
    if (from === undefined || to < from || old.server === successor) return;
    this.all.push({ old: old.server, successor, from, candidacy: Math.max(from, candidacy), to, record });
  }
}

function lastMessage(recording: Recording, server: number, before: number): number | undefined {
  for (let at = before; Math.max(0, before - SEARCHED) <= at; at--) {
    const line = recording.core.line(at);
    if (line?.kind === 'send' && line.server === server) return recording.timeOf(at);
  }
  return undefined;
}

/** A timer takes 300 ms, a disk 4 and a message 0.1. So the steps between the election's records get equal real time. */
export function slowMotionOf({ from, candidacy, to }: Failover, recording: Recording): readonly Stretch[] {
  const [first, last] = [recording.recordAt(candidacy - AROUND) + 1, recording.recordAt(to + AROUND)];
  const times = Array.from({ length: STEPS }, (_, at) =>
    recording.timeOf(first + Math.floor(((last - first) * at) / STEPS)),
  );
  const ends = [...new Set(times.filter((time) => from < time)), Math.floor(to + AROUND) + 1];
  return ends.map((until, at) => ({
    until,
    pace: (until - (ends[at - 1] ?? Math.floor(from))) / (at === 0 ? REPLAY.wait : REPLAY.election / (ends.length - 1)),
  }));
}
