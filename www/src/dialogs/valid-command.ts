/** Decides whether a typed text is a command, without running it. */
import { parsePageCommand } from '../player/console-commands.ts';
import { conditionIn } from '../simulation/run-until.ts';

/** `parse` throws for a line that is not in the action language. */
export function isValidCommand(text: string, parse: (line: string) => unknown): boolean {
  try {
    const command = parsePageCommand(text);
    if (command === undefined) parse(text);
    else if (command.kind === 'until') conditionIn(text);
    // The help of the console takes one word; “help me with elections” is a question.
    return command?.kind !== 'help' || !/\s/.test(command.about ?? '');
  } catch {
    return false;
  }
}
