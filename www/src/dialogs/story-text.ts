/** Writes a scenario file as a story, which the core reads back as the same run. Pure. */
import { isSame, valueText, type Value } from '../engine/settings.ts';
import { named, type Naming } from '../i18n/server-names.ts';
import type { FileStep, ScenarioFile } from '../making/scenario-file.ts';
import type { Show, Words } from '../slides/step-picture.ts';

/** What a story has unless its lines say otherwise; see `core/sim/src/scenario/json/story`. */
const USUAL: Readonly<Record<string, Value>> = {
  servers: 5,
  clients: 2,
  revision: 3,
};
const TIMEOUTS = { usual: [1000, 2000], withTimeout: [7000, 9000] };
const PLAIN = ['servers', 'members', 'clients', 'seed', 'revision', 'preset', 'bugs', 'until'];
const PARTS = ['config', 'service', 'clerk', 'network', 'disks'];
/** A block has its own caption in place of these texts. */
const OTHERS = ['format', '$schema', 'id', 'title', 'caption', 'source', 'names', 'logs', 'steps'];
const ROW = /^(S\d+:|\(?[A-Za-z]\d*\)?:|\d+ servers|(term|leader|commit|first) |$)/;
const ELECTION = /^timeout (\d+)$/;

/** Undefined if the lines cannot say it all, as for conditions, expectations and captions in two languages. */
export function storyText(written: ScenarioFile, naming: Naming = {}): string | undefined {
  const file = withNames(written, naming);
  const { logs = '', steps = [] } = file;
  const rows = typeof logs === 'string' ? logs.split('\n').map((row) => row.trim()) : undefined;
  const isKnown = Object.keys(file).every((key) => [...PLAIN, ...PARTS, ...OTHERS].includes(key));
  // Without `names`, a file counts its servers from 1, whatever its rows are called.
  const isRenamed = naming.serverNames === undefined && rows?.some((row) => /^(S0|\(?[A-RT-Za-z]\d*\)?):/.test(row));
  if (isRenamed || !isKnown || !rows?.every((row) => ROW.test(row)) || !steps.every((step) => isWritable(step, steps)))
    return undefined;
  const [first, second] = steps;
  const isElected =
    logs === '' && first?.at === undefined && !first?.wait && second?.settled === true && !hasLoss(file);
  const leader = isElected && typeof first?.do === 'string' ? ELECTION.exec(first.do)?.[1] : undefined;
  const own = leader === undefined ? steps : steps.slice(1);
  const timeouts = own.flatMap((step) => step.do ?? []).map((line) => line.startsWith('timeout '));
  const isChosen = logs !== '' || timeouts[0] === true;
  const leaderLine =
    (leader ?? 'none') === (isChosen ? 'none' : '1') ? [] : [`leader: ${leader ? `S${leader}` : 'none'}`];
  const lines = stepLines(own);
  if (!own.some((step) => step.do ?? step.say)) return undefined;
  return [
    [...settingLines(file, logs === '' || 0 < timeouts.length ? timeouts.includes(true) : 'still'), ...leaderLine],
    rows.filter(Boolean),
    lines,
  ]
    .filter(({ length }) => 0 < length)
    .map((part) => part.join('\n').trim())
    .join('\n\n');
}

/** A caption, a label or a setting. It gets quotes if a line would not keep it as it is. */
export function quoted(text: string): string {
  const isPlain = !/^[\s"'\u200b]|[\s\u200b]$|[\p{Cc}\u2028\u2029]/u.test(text);
  if (isPlain) return text;
  const json = JSON.stringify(text);
  // Without a backslash, the quotes would belong to a caption.
  const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.includes('\\') ? json : json.replace(/(?<=^")./su, (first) => first.split('').map(escaped).join(''));
}

const hasLoss = ({ network }: ScenarioFile): boolean => (network as { loss?: number } | undefined)?.loss !== undefined;

function isWritable({ at, when, wait, settled, do: lines, say, show }: FileStep, all: readonly FileStep[]): boolean {
  const hasTime = at !== undefined || settled === true;
  // In a story, an action that follows a slide at once waits a tick.
  if (when !== undefined || (hasTime ? wait !== undefined : !all.some((step) => step.settled))) return false;
  if (say === undefined) return at !== undefined || [lines].flat().length === 1;
  const texts = [say, ...(show?.labels ?? []).map((label) => label.say)];
  return lines === undefined && show?.wait === 0 && show.panel !== undefined && texts.every((words) => onlyText(words));
}

function onlyText(words: Words): string | undefined {
  const [text, other] = typeof words === 'string' ? [words] : Object.values(words);
  return other === undefined ? text : undefined;
}

/** The steps as their author has typed them. */
function withNames(file: ScenarioFile, naming: Naming): ScenarioFile {
  const { serverNames } = naming;
  if (serverNames === undefined) return file;
  const shown = ({ subject, labels, ...others }: Show): Show => ({
    ...others,
    ...(subject && { subject: [subject].flat().map((each) => named(each, naming)) }),
    ...(labels && { labels: labels.map((label) => ({ ...label, on: named(label.on, naming) })) }),
  });
  const steps = (file.steps ?? []).map(({ do: lines, show, ...others }) => ({
    ...others,
    ...(lines && { do: [lines].flat().map(serverNames.line) }),
    ...(show && { show: shown(show) }),
  }));
  return { ...file, steps };
}

/** A story that is `still` has logs and no action. Its defaults depend on its view, so all its settings are written. */
function settingLines(file: ScenarioFile, hasTimeout: boolean | 'still'): readonly string[] {
  const timeouts = TIMEOUTS[hasTimeout ? 'withTimeout' : 'usual'];
  const usual: typeof USUAL = hasTimeout === 'still' ? {} : { ...USUAL, 'config.election_timeout': timeouts };
  const inParts = PARTS.flatMap((part) =>
    Object.entries(file[part] ?? {}).map(([key, value]) => [`${part}.${key}`, value as Value] as const),
  );
  const given = new Map<string, Value | undefined>([
    ...PLAIN.map((key) => [key, file[key] as Value] as const),
    ...inParts,
  ]);
  given.set('revision', given.get('revision') ?? 1);
  if (hasTimeout === 'still') given.set('clients', given.get('clients') ?? USUAL['clients']);
  else if (!given.has('config.election_timeout')) given.set('preset', given.get('preset') ?? 'paper');
  const isUsual = (name: string, value: Value): boolean =>
    isSame(value, usual[name] ?? '') && !(name === 'servers' && file.logs) && !(name.includes('.') && file['preset']);
  return [...given].flatMap(([name, value]) =>
    value === undefined || isUsual(name, value) ? [] : `${name}: ${valueText(value)}`,
  );
}

function stepLines(steps: readonly FileStep[]): readonly string[] {
  let panels = '';
  return steps.flatMap(({ at, after, wait = 0, settled, do: actions = [], say, show = {} }) => {
    const time = at === undefined ? undefined : `at ${at}${after === undefined ? '' : ` after ${after}`}`;
    const timing = time ?? (settled ? [] : `wait ${wait}`);
    const lines = [actions]
      .flat()
      .flatMap((line) => line.split('\n'))
      .map(guarded);
    if (say === undefined)
      return time && 0 < lines.length ? lines.map((line) => `${time}: ${line}`) : [timing, lines].flat();
    const [before, now] = [panels, (panels = [show.panel].flat().join(' '))];
    return [
      timing,
      `> ${quoted(onlyText(say) ?? '')}`,
      now === before ? [] : `show ${now}`,
      pictureLines(show),
      '',
    ].flat();
  });
}

/** A reader drops invisible characters at the end of a line, so an empty comment follows them. */
const guarded = (line: string): string => (/[\p{Cf}\p{Cc}]$/u.test(line) ? `${line} #` : line);

function pictureLines({ wait: _wait, panel: _panel, subject, labels = [], ...others }: Show): readonly string[] {
  const rest = JSON.stringify(others);
  return [
    ...(subject === undefined ? [] : [['look', subject].flat().join(' ')]),
    ...labels.map(({ on, say }) => `label ${on} ${quoted(onlyText(say) ?? '')}`),
    ...(rest === '{}' ? [] : [`show ${rest}`]),
  ];
}
