/** The one interpreter of lines that were typed, clicked or chosen in a menu. It writes them into the transcript. */
import { LabError, toLabError, mistake } from '../engine/errors.ts';
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import type { Accepted, ClusterRun } from '../run/cluster-run.ts';
import { speedText } from '../run/playback.ts';
import { after, type Soon } from '../run/run.ts';
import { quotedOffer } from '../run/transcript.ts';
import { parsePageCommand, type PageCommand } from './console-commands.ts';

/** Undefined for the page's own commands, such as `play`. */
export type LineResult = Accepted | LabError | undefined;

/** The most ms that `goto` runs ahead. */
const AHEAD_MOST = 3_600_000;

/** A line that `isTyped` has the servers' own names, and any other counts them from 1. */
export function runLine(run: ClusterRun, line: string, joins = false, isTyped = false): Soon<LineResult> {
  const refuse = (caught: unknown): LabError => {
    const error = toLabError(caught);
    run.transcript.add({ kind: 'error', line, error, offer: quotedOffer(line, error.code) });
    run.playback.changed();
    return error;
  };
  run.transcript.add({ kind: 'input', line: (!isTyped && run.t.serverNames?.line(line)) || line });
  run.playback.changed();
  try {
    const command = parsePageCommand(line);
    const result =
      command === undefined ? act(run, (isTyped && run.withIds?.(line)) || line, joins) : runCommand(run, command);
    return result instanceof Promise ? result.catch(refuse) : result;
  } catch (caught) {
    return refuse(caught);
  }
}

/** Executes lines one after the other. Adjacent faults and settings among them are undone together. */
export function runLines(run: ClusterRun, lines: readonly string[], isTyped = false): Soon<LineResult> {
  const isDone = (result: LineResult): boolean => !(result instanceof LabError) && result?.kind === 'done';
  return lines.reduce<Soon<LineResult>>(
    (before, line) => after(before, (result) => runLine(run, line, isDone(result), isTyped)),
    undefined,
  );
}

export const runTyped = (run: ClusterRun, text: string): Soon<LineResult> => runLines(run, run.linesIn(text), true);

export function tell(
  { transcript, playback }: Pick<ClusterRun, 'transcript' | 'playback'>,
  text: string | void,
): undefined {
  if (text) transcript.add({ kind: 'info', text });
  playback.changed();
}

function act(run: ClusterRun, line: string, joins: boolean): Soon<LineResult> {
  if (!run.isReady) return tell(run, run.t('console.not-ready'));
  checkTransfer(run.view, line);
  const before = run.branching?.branch;
  return after(run.act(line, joins), (accepted) => {
    if (run.branching?.branch !== before) tell(run, run.t('console.branch', { time: timeText(run.now) }));
    run.transcript.add(accepted);
    run.playback.changed();
    return accepted;
  });
}

/** The core accepts a transfer to a server without a vote and ignores it, because stored runs contain such lines. */
function checkTransfer(view: ClusterView, line: string): void {
  const [id, leader] = [Number(/^\s*transfer\s+s?(\d+)/i.exec(line)?.[1]), leaderOf(view)];
  if (view.mayChangeMembers === undefined || !leader || !view.servers[id - 1] || (leader.voters >> (id - 1)) & 1)
    return;
  throw mistake('not-voter', '{server} has no vote, so it cannot lead. `{line}` gives it one.', {
    server: `S${id}`,
    line: `add ${id}`,
  });
}

const NEEDS: Partial<Record<PageCommand['kind'], keyof ClusterRun>> = {
  undo: 'branching',
  reset: 'branching',
  seed: 'branching',
  until: 'playUntil',
  bookmark: 'bookmarks',
};

export const hasCommand = (run: ClusterRun, kind: PageCommand['kind']): boolean =>
  run[NEEDS[kind] ?? 'playback'] !== undefined;

export function runCommand(run: ClusterRun, command: PageCommand): Soon<undefined> {
  return after(hasCommand(run, command.kind) ? answerTo(command, run) : run.whyNot?.(command.kind), (text) =>
    tell(run, text),
  );
}

function answerTo(command: PageCommand, run: ClusterRun): Soon<string | void> {
  const { transcript, playback, branching, t } = run;
  const now = (): { time: string } => ({ time: timeText(run.now) });
  const arrived = (): string => t('console.at', now());
  switch (command.kind) {
    case 'help':
      return transcript.add(command);
    case 'clear':
      return transcript.clear();
    case 'play':
    case 'rewind':
      playback.play(command.kind === 'rewind');
      return t(command.kind === 'play' ? 'console.playing' : 'console.rewinding');
    case 'stop':
      playback.pause();
      return t('console.stopped');
    case 'speed':
      playback.speed = command.speed;
      return t('console.speed', { speed: speedText(command.speed) });
    case 'step':
      return after(run.step(1), (hasMoved) => (hasMoved ? t('console.stepped', now()) : t('console.nothing')));
    case 'back':
      return after(run.step(-1), arrived);
    case 'now':
      run.toEnd();
      return arrived();
    case 'goto': {
      const { end, identity } = run;
      if (command.tick <= end + AHEAD_MOST)
        return after(run.reach(command.tick), () => (run.identity === identity ? arrived() : ''));
      const facts = { end: String(end), usage: `goto ${end + AHEAD_MOST}` };
      throw mistake(
        'bad-time',
        'That is more than an hour beyond what has been seen: {end} ms.',
        facts,
        command.column,
      );
    }
    case 'until':
      return run.playUntil?.(command.line);
    case 'bookmark': {
      const name = command.name || timeText(run.now);
      run.bookmarks?.add(run.now, name);
      return t('console.bookmarked', { name, ...now() });
    }
    case 'undo':
      playback.pause();
      return after(branching?.undo(run.inPast ? run.now : run.end), (undone) => {
        if (undone === 'interrupted') return undefined;
        if (undone === undefined) return t('console.no-undo');
        const [{ line }, time] = [undone, timeText(undone.time)];
        return line === undefined ? t('console.before', { time }) : t('console.undone', { line, time });
      });
    case 'reset':
    case 'seed':
      return after(branching?.restart(command.kind === 'seed' ? command.seed : undefined), () =>
        t('console.reset', { seed: branching?.seed ?? '' }),
      );
    default:
      return command satisfies never;
  }
}
