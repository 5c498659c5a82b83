/**
 * Executes commands that were typed, clicked or chosen in a menu, and records them in the transcript. The page's own
 * commands are handled here, all others by the core.
 */
import type { Outcome } from '../engine/engine.ts';
import { LabError, mistake, toLabError } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import { parsePageCommand, type PageCommand } from './console-commands.ts';
import { quotedOffer } from './console-transcript.ts';
import type { Lab } from './lab.ts';
import { speedText } from './playback.ts';

/** The result of a command: the core's outcome or an error; undefined for the page's own commands. */
export type LineResult = Outcome | LabError | undefined;

/** The most virtual ms that `goto` simulates ahead. */
const AHEAD_MOST = 3_600_000;

/** Executes one command, and adds it and its result to the transcript. */
export function runLine(lab: Lab, line: string): LineResult {
  const { transcript } = lab;
  transcript.add({ kind: 'input', line });
  try {
    const command = parsePageCommand(line);
    if (command === undefined) return runInCore(lab, line);
    runInPage(lab, command);
    return undefined;
  } catch (caught) {
    const error = toLabError(caught);
    const offer = quotedOffer(line, error.code);
    transcript.add({ kind: 'error', line, error, offer });
    return error;
  } finally {
    lab.playback.invalidate();
    lab.onchange();
  }
}

/** Executes the commands of one action, which are undone together. */
export function runLines(lab: Lab, lines: readonly string[]): void {
  const done = lines.flatMap((line) => {
    const result = runLine(lab, line);
    return result !== undefined && !(result instanceof LabError) && result.kind === 'done' ? [result.line] : [];
  });
  const last = done.at(-1);
  if (1 < done.length && last !== undefined) lab.linesOfActions.set(`${lab.view.now} ${last}`, done.length);
}

/** Executes typed or pasted text; several lines run one after the other. */
export function runTyped(lab: Lab, text: string): void {
  let lines: readonly string[] | undefined;
  try {
    lines = lab.typedLines(text);
  } catch {
    // The command itself reports the failure.
  }
  runLines(lab, lines ?? [text]);
}

/** Goes to just before the last action, and says so. */
export function undoAction(lab: Lab): void {
  const { transcript, travel, t } = lab;
  const say = (text: string): void => transcript.add({ kind: 'info', text });
  let line = travel.undo();
  if (line === undefined && lab.resumeStashedRun()) {
    say(t('console.before', { time: timeText(lab.view.now) }));
    lab.onchange();
    return;
  }
  const lines = lab.linesOfActions.get(`${lab.view.now} ${line}`) ?? 1;
  for (let rest = lines - 1; 0 < rest && line !== undefined; rest--) line = travel.undo();
  const time = timeText(lab.view.now);
  say(line === undefined ? t('console.no-undo') : t('console.undone', { line, time }));
  lab.onchange();
}

function runInCore(lab: Lab, line: string): Outcome | undefined {
  lab.onaction();
  const { engine, transcript, t } = lab;
  if (engine === undefined) {
    transcript.add({ kind: 'info', text: t('console.not-ready') });
    return undefined;
  }
  const branch = engine.branch();
  lab.guard?.(line);
  const outcome = engine.run(line);
  lab.touched = true;
  lab.acted++;
  lab.actedAt = engine.now();
  lab.view = engine.view();
  if (engine.branch() !== branch) {
    transcript.abandon(lab.view.now);
    const left = timeText(engine.now());
    transcript.add({ kind: 'info', text: t('console.branch', { time: left }) });
  }
  if (outcome.kind === 'done') {
    transcript.add({ kind: 'done', line: outcome.line });
    return outcome;
  }
  const waits = lab.playback.playing ? undefined : 'paused';
  const { client, number } = outcome;
  const { patience } = engine.client(client);
  transcript.add({
    kind: 'request',
    client,
    number,
    call: lab.view.now,
    note: leaderOf(lab.view) === undefined ? 'no-leader' : waits,
    until: patience === undefined ? undefined : lab.view.now + patience,
    reply: undefined,
  });
  return outcome;
}

function runInPage(lab: Lab, command: PageCommand): void {
  const { transcript, playback, t } = lab;
  const say = (text: string): void => transcript.add({ kind: 'info', text });
  const sayTime = (): void => say(t('console.at', { time: timeText(lab.view.now) }));
  switch (command.kind) {
    case 'help':
      transcript.add(command);
      break;
    case 'play':
      playback.play();
      say(t('console.playing'));
      break;
    case 'stop':
      playback.pause();
      say(t('console.stopped'));
      break;
    case 'step': {
      const moved = playback.step();
      const time = timeText(lab.engine?.now() ?? 0);
      say(moved ? t('console.stepped', { time }) : t('console.nothing'));
      break;
    }
    case 'back':
      lab.travel.stepBack();
      sayTime();
      break;
    case 'rewind':
      playback.play(true);
      say(t('console.rewinding'));
      break;
    case 'bookmark': {
      const { now } = lab.view;
      const name = command.name === '' ? timeText(now) : command.name;
      lab.bookmarks.add(now, name);
      say(t('console.bookmarked', { name, time: timeText(now) }));
      break;
    }
    case 'undo':
      undoAction(lab);
      break;
    case 'now':
      lab.travel.toEnd();
      sayTime();
      break;
    case 'goto':
      goTo(lab, command, sayTime);
      break;
    case 'until':
      void until(lab, command.line);
      break;
    case 'clear':
      transcript.clear();
      break;
    case 'reset':
      lab.restart({});
      say(t('console.reset', { seed: lab.start.seed }));
      break;
    case 'seed':
      lab.restart({ seed: command.seed });
      say(t('console.reset', { seed: lab.start.seed }));
      break;
    case 'speed':
      playback.speed = command.speed;
      say(t('console.speed', { speed: speedText(command.speed) }));
      break;
    default:
      command satisfies never;
  }
}

/** Goes to a tick, simulating up to it if necessary. */
function goTo(lab: Lab, { tick, column }: PageCommand & { readonly kind: 'goto' }, sayTime: () => void): void {
  const end = lab.engine?.end() ?? 0;
  if (end + AHEAD_MOST < tick) {
    const sentence = 'That is more than an hour beyond what has been seen: {end} ms.';
    throw mistake('bad-time', sentence, { end: String(end), usage: `goto ${end + AHEAD_MOST}` }, column);
  }
  const { playback, engine } = lab;
  playback.pause();
  const arrived = (): void => {
    sayTime();
    lab.onchange();
  };
  if (tick <= end) {
    lab.moved(() => engine?.seek(tick));
    arrived();
  } else void lab.reach(tick).then(() => lab.engine === engine && arrived());
}

async function until(lab: Lab, line: string): Promise<void> {
  try {
    const { conditionIn, runUntil } = await import('./run-until.ts');
    runUntil(lab, conditionIn(line));
  } catch (caught) {
    lab.transcript.add({ kind: 'error', line, error: toLabError(caught), offer: undefined });
  } finally {
    lab.onchange();
  }
}
