/** The life of an entry: when each server stored it, wrote it to disk, learned of its commit, and applied it. Pure. */

/** The possible events in an entry's life at a server; the index is the number in `Life.moments`. */
export const ENTRY_TURNS = ['held', 'durable', 'known', 'applied', 'compacted', 'lost'] as const;
export type EntryTurn = (typeof ENTRY_TURNS)[number];

/** The numbers per moment; wasm/src/session/life.rs defines them. */
const MOMENT = 5;

export interface LifeMoment {
  readonly tick: number;
  /** The position in the run of the first event of that step. */
  readonly event: number;
  readonly server: number;
  readonly turn: EntryTurn;
  /** The message that caused it; 0 means none. */
  readonly message: number;
}

export function decodeMoments(words: Float64Array): readonly LifeMoment[] {
  const at = (i: number): number => words[i] ?? Number.NaN;
  return Array.from({ length: Math.floor(words.length / MOMENT) }, (_, i) => ({
    tick: at(i * MOMENT),
    event: at(i * MOMENT + 1),
    server: at(i * MOMENT + 2),
    turn: ENTRY_TURNS[at(i * MOMENT + 3)] ?? 'held',
    message: at(i * MOMENT + 4),
  }));
}

/** An entry's progress at a server: the time of each stage that it has reached. */
export interface Station {
  readonly server: number;
  readonly held: LifeMoment | undefined;
  readonly durable: LifeMoment | undefined;
  readonly known: LifeMoment | undefined;
  readonly applied: LifeMoment | undefined;
  /** When it left the log for good. */
  readonly end: LifeMoment | undefined;
}

/** The progress at each server, by id. After a crash a server must learn again what was not on its disk. */
export function stationsOf(moments: readonly LifeMoment[], servers: number): readonly Station[] {
  return Array.from({ length: servers }, (_, i) => {
    const own = moments.filter((each) => each.server === i + 1);
    const left = lastAt(own, (each) => each.turn === 'lost' || each.turn === 'compacted');
    const came = lastAt(own, (each) => each.turn === 'held');
    // If a server lost the entry and received it again, only the later moments count. A snapshot keeps all of them.
    const since = own[left]?.turn === 'lost' && left < came ? own.slice(came) : own;
    const first = (turn: EntryTurn): LifeMoment | undefined => since.find((each) => each.turn === turn);
    return {
      server: i + 1,
      held: first('held'),
      durable: first('durable'),
      known: first('known'),
      applied: first('applied'),
      end: came < left ? own[left] : undefined,
    };
  });
}

/** The position of the last moment for which `is` returns true; -1 if there is none. */
function lastAt(moments: readonly LifeMoment[], is: (moment: LifeMoment) => boolean): number {
  return moments.reduce((last, each, i) => (is(each) ? i : last), -1);
}

/** The moment at which a leader appended the entry. */
export function proposal(moments: readonly LifeMoment[]): LifeMoment | undefined {
  return moments[0];
}

/** Whether the entry's life has ended at every running server. */
export function isOver(stations: readonly Station[], works: (server: number) => boolean): boolean {
  return stations.every(
    ({ server, applied, end }) => !works(server) || applied !== undefined || end !== undefined,
  );
}
