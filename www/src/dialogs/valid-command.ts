/** Decides whether a typed text is a command, without changing the run. */
import type { EngineReader } from '../engine/engine.ts';
import { parsePageCommand } from '../player/console-commands.ts';
import { COMMANDS } from '../simulation/command-reference.ts';
import { conditionIn } from '../simulation/run-until.ts';

/** Throws if the core would refuse the line now, as it refuses `crash 9` in a cluster of five. */
export function tryOnCopy(engine: EngineReader | undefined, line: string): void {
  const copy = engine?.copy();
  try {
    copy?.run(line);
  } finally {
    copy?.free();
  }
}

/** `check` throws for a line that the core refuses. */
export function isValidCommand(text: string, check: (line: string) => unknown): boolean {
  try {
    const command = parsePageCommand(text);
    if (command === undefined) check(text);
    else if (command.kind === 'until') conditionIn(text);
    // The help of the console is about a word of a command, which “me” is not.
    const about = command?.kind === 'help' ? command.about?.toLowerCase() : undefined;
    return about === undefined || COMMANDS.some(([syntax]) => syntax.split(' ').includes(about));
  } catch {
    return false;
  }
}
