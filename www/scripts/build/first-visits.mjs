// The calls that the page makes while nobody touches it: see src/controller/presenter.ts, and event-feed.ts and
// time-travel.ts in src/simulation. The first core has the code that these reach.
//
// Only `advance_within` may change the session, and no call may return an object that lives in the core:
// src/engine/deferred-core.ts moves nothing but the time to the whole core.

/** Ticks between two refreshes of the page, and the number of refreshes: an election in slow motion, then faster. */
const SLOW = [[1, 2], [9, 40], [500, 2]];
const QUICK = [[60, 8]];
const LONG = [[0, 1], [12_000, 8]];
/** The kinds of events that the page skips. */
export const ROUTINE =
  'sent delivered dropped duplicated appended applied persisted ignored written';

/**
 * Plays visits with all sizes of clusters. Many are needed, because rare elections have code of their own. Nothing
 * depends on real time, so every build has the same first core.
 * @param {typeof import('../../../wasm/pkg/page/kvraft_wasm.js')} wasm
 * @param {(answers: unknown[]) => void} see
 */
export function firstVisits(wasm, see) {
  wasm.random_seed();
  for (let visit = 0; visit < 600; visit++) {
    const seed = `${BigInt.asUintN(1 + (visit % 64), BigInt(visit) * 0x9e3779b97f4a7c15n)}`;
    const session = new wasm.Session({ servers: 1 + (visit % 9), clients: visit % 10, seed, request_timeout: 8000 });
    session.stay_small();
    see([session.servers(), session.clients(), session.seed(), [...session.frame()]]);
    session.advance_within(1, -1); // a frame whose time is used up
    for (const [ticks, times] of visit < 9 ? LONG : visit < 18 ? SLOW : visit < 45 ? QUICK : []) {
      for (let i = 0; i < times; i++) see(refresh(session, ticks));
    }
    for (let i = 0; i < 12; i++) see([session.advance_within(45, Infinity), session.frame().length]);
    see([session.latest_except(ROUTINE, 0, 400)?.length, session.hash()]);
    see([session.link()]); // the page stores it for a reload
  }
}

/**
 * Lets time pass, and returns all that the page reads then.
 * @param {import('../../../wasm/pkg/page/kvraft_wasm.js').Session} session
 * @param {number} ticks
 */
export function refresh(session, ticks) {
  const [seen, marked] = [session.event_count(), session.marks(0).length];
  const passed = session.advance_within(ticks, 1e9);
  const servers = Array.from({ length: session.servers() }, (_, i) => session.inspect(i + 1));
  return [
    ...[passed, session.now(), [...session.frame()], [...session.majorities()], servers],
    ...[session.latest_except(ROUTINE, seen, 400), session.latest_except('', seen, 2), session.logs(1, 1), session.logs(1, 20)],
    ...[session.judges(), session.violations(), session.hash(), session.recording(), session.has_stopped()],
    ...[session.marks(marked), session.branches(), session.branch(), session.in_past(), session.end(), session.compacts()],
  ];
}
