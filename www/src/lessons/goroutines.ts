/**
 * A model of goroutines with mutexes and unbuffered channels, because the simulated servers have neither. It knows
 * `m.Lock()`, `m.Unlock()`, `ch <- 7` and `<-ch`; any other statement just takes a step. Pure.
 */

/** The limit for all goroutines of a program together, which keeps the search small. */
export const STATEMENTS_MAX = 24;

export interface Goroutine {
  readonly name: string;
  readonly code: readonly string[];
}

export interface ProgramState {
  /** The position of each goroutine's next statement. */
  readonly next: readonly number[];
  /** The goroutine that holds each locked mutex. */
  readonly holders: Readonly<Record<string, number>>;
  readonly received: readonly number[];
}

/** From best to worst. `disorder`: a number was received after a higher one. */
const ENDS = ['fine', 'disorder', 'deadlock'] as const;

export interface Schedule {
  readonly end: (typeof ENDS)[number];
  readonly states: readonly ProgramState[];
}

/** Tries every schedule, and returns the first with the worst end. */
export function worstSchedule(program: readonly Goroutine[]): Schedule {
  const seen = new Set<string>();
  const ends = new Map<Schedule['end'], readonly ProgramState[]>();
  const visit = (state: ProgramState, before: readonly ProgramState[]): void => {
    const key = JSON.stringify(state);
    if (seen.has(key)) return;
    seen.add(key);
    const states = [...before, state];
    const following = program.flatMap((_, who) => moves(program, state, who));
    for (const each of following) visit(each, states);
    const end = endOf(program, state);
    if (following.length === 0 && !ends.has(end)) ends.set(end, states);
  };
  visit({ next: program.map(() => 0), holders: {}, received: [] }, []);
  const end = ENDS.filter((each) => ends.has(each)).at(-1) ?? 'fine';
  return { end, states: ends.get(end) ?? [] };
}

/** Whether a goroutine has statements left and cannot take the next one. */
export function isBlocked(program: readonly Goroutine[], state: ProgramState, who: number): boolean {
  const following = program.flatMap((_, each) => moves(program, state, each));
  return state.next[who] !== program[who]?.code.length && following.every(({ next }) => next[who] === state.next[who]);
}

function endOf(program: readonly Goroutine[], { next, received }: ProgramState): Schedule['end'] {
  if (program.some(({ code }, who) => next[who] !== code.length)) return 'deadlock';
  return received.some((value, at) => value < (received[at - 1] ?? value)) ? 'disorder' : 'fine';
}

/** The states after a goroutine's next statement. A receiver moves together with its sender. */
function moves(program: readonly Goroutine[], state: ProgramState, who: number): readonly ProgramState[] {
  const statementOf = (each: number): string | undefined => program[each]?.code[state.next[each] ?? 0];
  const awaitedBy = (each: number): string | undefined => /(?:^|= )<-(\w+)/.exec(statementOf(each) ?? '')?.[1];
  const past = (...movers: number[]): ProgramState => ({
    ...state,
    next: state.next.map((at, each) => (movers.includes(each) ? at + 1 : at)),
  });
  const statement = statementOf(who);
  if (statement === undefined || awaitedBy(who) !== undefined) return [];
  const [, channel, value] = /^(\w+) <- (\d+)/.exec(statement) ?? [];
  if (channel !== undefined) {
    const received = [...state.received, Number(value)];
    return program.flatMap((_, other) => (awaitedBy(other) === channel ? [{ ...past(who, other), received }] : []));
  }
  const [, mutex, method] = /^([\w.]+)\.(Lock|Unlock)\(\)/.exec(statement) ?? [];
  if (mutex === undefined) return [past(who)];
  const { [mutex]: holder, ...holders } = state.holders;
  if (method === 'Unlock') return [{ ...past(who), holders }];
  return holder === undefined ? [{ ...past(who), holders: { ...holders, [mutex]: who } }] : [];
}
