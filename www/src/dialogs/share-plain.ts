/** Shares the logs with which a run begins as a plain figure: as an SVG file, or as a tag. */
import { loadAnswers, type Answers, type GivenLogsView } from '../engine/answers.ts';
import type { Language } from '../i18n/language.ts';
import { logsSvg, nameOf } from '../plain/logs-svg.ts';
import { onlyLogs } from '../plain/only-logs.ts';
import type { Ground } from '../plain/svg-text.ts';
import { download } from '../ui/download.ts';
import type { Embedding } from './embed-codes.ts';

export const PLAIN_FILE = 'kvraft-logs.svg';

export async function savePlainFigure(file: string, language: Language, ground: Ground): Promise<void> {
  const { svg } = logsSvg((await loadAnswers()).read(file), { language, ground });
  download(new Blob([svg], { type: 'image/svg+xml' }), PLAIN_FILE);
}

/** The tag has the logs as text, so that its author can change them. If that text means other logs, it has them as JSON. */
export function plainEmbedding(embedding: Embedding, file: string, answers: Answers, rowEnd = '; '): Embedding {
  const logs = answers.read(file);
  const text = typedLogs(logs, rowEnd);
  const source = isReadAs(text, logs, answers)
    ? (['logs', text] as const)
    : (['scenario', onlyLogs(JSON.parse(file))] as const);
  return { ...embedding, body: undefined, attributes: [source, ['plain', 'white']] };
}

function isReadAs(text: string, logs: GivenLogsView, answers: Answers): boolean {
  try {
    return drawn(answers.read(text)) === drawn(logs);
  } catch {
    return false;
  }
}

function drawn({ first_index: first, servers, premises }: GivenLogsView): string {
  return JSON.stringify([first, servers, premises.down, premises.omitted]);
}

export function typedLogs({ first_index: first, servers, premises }: GivenLogsView, rowEnd = '; '): string {
  const rows = servers.flatMap((log, row) => {
    if (premises.omitted.includes(row + 1)) return [];
    const { entries, term, commit, is_leader: isLeader } = log;
    const words = entries.map((entry) =>
      entry.command === undefined ? entry.term : `${entry.term}(${entry.command})`,
    );
    if (isLeader) words.push('leader');
    if (term !== undefined) words.push(`term ${term}`);
    if (commit !== undefined) words.push(`commit ${commit}`);
    if (premises.down.includes(row + 1)) words.push('down');
    return [`${nameOf(log, row)}:`, ...words].join(' ');
  });
  const size = premises.omitted.length === 0 ? [] : [`${servers.length} servers`];
  return [...size, ...(first === 1 ? [] : [`first index ${first}`]), ...rows].join(rowEnd);
}
