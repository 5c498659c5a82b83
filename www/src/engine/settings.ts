/**
 * The settings of a run besides its size and seed. Their keys are those of the scenario format, flattened, such as
 * `config.pre_vote`. Only differences from the paper's plain algorithm are stored. The core validates the values.
 */

/** A value as in a scenario file. */
export type Value = number | boolean | string | null | readonly number[] | readonly string[];
export type Settings = Readonly<Record<string, Value>>;

/** The options of a new run. The seed is a string, because a number is exact only up to 2^53. */
export interface StartOptions {
  readonly servers: number;
  readonly clients: number;
  readonly seed: string;
  /** The behaviour of servers and Clerks. Without one, the seed plays as in release 0.1.6. */
  readonly revision?: number | undefined;
  /** The settings that differ from the paper's plain algorithm; without them, it runs unchanged. */
  readonly settings?: Settings;
}

/** The kind of a value: how it is typed and shown. */
export type ValueKind = 'count' | 'count-or-none' | 'range' | 'percent' | 'switch' | 'word';

export type Unit = 'ms' | 'bytes' | 'bytes-per-ms' | 'permille' | 'percent';

export interface Setting {
  readonly key: string;
  readonly group: 'cluster' | 'timing' | 'elections' | 'replication' | 'service' | 'clients' | 'network' | 'disks';
  readonly kind: ValueKind;
  readonly unit?: Unit;
  /** The least and the greatest value that the core accepts. */
  readonly limits?: readonly [number, number];
  /** The words of a choice, the default first. */
  readonly words?: readonly string[];
  /** The default, as in the paper's plain algorithm. */
  readonly usual: Value;
}

/** How long a typed request keeps trying before `ErrTimeout`, in virtual ms. In a scenario, the file decides. */
export const REQUEST_TIMEOUT = 8000;
const PATIENCE = 'clerk.give_up_after';

/** The revision of a run whose seed the page chooses. A test compares it with the core's. */
export const LATEST_REVISION = 4;
/** The revision of a scenario file that names none. */
export const FIRST_REVISION = 1;
/** The default of a block, and of typed logs that need it. It never changes, so that published notes keep their runs. */
export const NOTES_REVISION = 2;

/** The ms after which a Clerk asks another server, unless the run has its own setting. */
export const USUAL_RETRY = 150;

const HOUR = 3_600_000;
const DAY = 86_400_000;
const MANY = 4_294_967_295;

export const SETTINGS: readonly Setting[] = [
  { key: 'members', group: 'cluster', kind: 'count-or-none', limits: [1, 31], usual: null },
  {
    key: 'config.election_timeout',
    group: 'timing',
    kind: 'range',
    unit: 'ms',
    limits: [1, HOUR],
    usual: [150, 300],
  },
  {
    key: 'config.heartbeat_interval',
    group: 'timing',
    kind: 'count',
    unit: 'ms',
    limits: [1, HOUR],
    usual: 50,
  },
  { key: 'config.pre_vote', group: 'elections', kind: 'switch', usual: false },
  { key: 'config.check_quorum', group: 'elections', kind: 'switch', usual: false },
  { key: 'config.leader_stickiness', group: 'elections', kind: 'switch', usual: false },
  {
    key: 'config.lease_drift',
    group: 'elections',
    kind: 'count-or-none',
    unit: 'permille',
    limits: [0, 999],
    usual: null,
  },
  { key: 'config.joint_consensus', group: 'elections', kind: 'switch', usual: true },
  {
    key: 'config.batch_max',
    group: 'replication',
    kind: 'count',
    limits: [1, 1_048_576],
    usual: 64,
  },
  {
    key: 'config.in_flight_max',
    group: 'replication',
    kind: 'count',
    limits: [1, 1_048_576],
    usual: 8,
  },
  { key: 'config.coalesce', group: 'replication', kind: 'switch', usual: false },
  { key: 'config.commit_notice', group: 'replication', kind: 'switch', usual: false },
  {
    key: 'config.chunk_max',
    group: 'replication',
    kind: 'count',
    unit: 'bytes',
    limits: [1, 1_073_741_824],
    usual: 16_384,
  },
  {
    key: 'service.max_raft_state',
    group: 'service',
    kind: 'count-or-none',
    unit: 'bytes',
    limits: [1, MANY],
    usual: null,
  },
  {
    key: 'service.sessions_max',
    group: 'service',
    kind: 'count-or-none',
    limits: [1, MANY],
    usual: null,
  },
  {
    key: 'service.handler_timeout',
    group: 'service',
    kind: 'count-or-none',
    unit: 'ms',
    limits: [1, DAY],
    usual: null,
  },
  {
    key: 'clerk.retry_after',
    group: 'clients',
    kind: 'count',
    unit: 'ms',
    limits: [1, DAY],
    usual: USUAL_RETRY,
  },
  {
    key: 'clerk.pause',
    group: 'clients',
    kind: 'count',
    unit: 'ms',
    limits: [1, DAY],
    usual: 50,
  },
  {
    key: PATIENCE,
    group: 'clients',
    kind: 'count-or-none',
    unit: 'ms',
    limits: [1, DAY],
    usual: REQUEST_TIMEOUT,
  },
  {
    key: 'network.delay',
    group: 'network',
    kind: 'range',
    unit: 'ms',
    limits: [0, 60_000],
    usual: [8, 20],
  },
  { key: 'network.spread', group: 'network', kind: 'word', words: ['even', 'tail'], usual: 'even' },
  { key: 'network.loss', group: 'network', kind: 'percent', unit: 'percent', limits: [0, 100], usual: 0 },
  {
    key: 'network.duplicate',
    group: 'network',
    kind: 'percent',
    unit: 'percent',
    limits: [0, 100],
    usual: 0,
  },
  { key: 'network.late', group: 'network', kind: 'percent', unit: 'percent', limits: [0, 100], usual: 0 },
  { key: 'network.reorder', group: 'network', kind: 'percent', unit: 'percent', limits: [0, 100], usual: 0 },
  { key: 'network.order', group: 'network', kind: 'word', words: ['any', 'fifo'], usual: 'any' },
  {
    key: 'network.bandwidth',
    group: 'network',
    kind: 'count-or-none',
    unit: 'bytes-per-ms',
    limits: [1, MANY],
    usual: null,
  },
  {
    key: 'disks.sync',
    group: 'disks',
    kind: 'range',
    unit: 'ms',
    limits: [0, 60_000],
    usual: [1, 4],
  },
];

/** Combinations of settings: the paper, a typical production system, and the course's lab. */
export const PRESETS = {
  paper: {},
  production: {
    'config.pre_vote': true,
    'config.check_quorum': true,
    'config.leader_stickiness': true,
    'config.lease_drift': 100,
  },
  // The tester of MIT 6.5840 with its unreliable network, and the threshold of its lab on snapshots.
  lab: {
    'config.election_timeout': [250, 400],
    'config.heartbeat_interval': 100,
    'service.max_raft_state': 1000,
    'network.delay': [0, 26],
    'network.loss': 10,
    'disks.sync': [0, 1],
  },
} as const satisfies Readonly<Record<string, Settings>>;
export type Preset = keyof typeof PRESETS;

const BUGS = 'bugs';
const PRESET = 'preset';
/** The address parameters that are settings. */
export const SETTING_NAMES: readonly string[] = [BUGS, PRESET, ...SETTINGS.map(({ key }) => key)];

/** Whether the core treats two values as equal. */
export function isSame(one: Value, other: Value): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** The settings without those that have their default. */
export function trimmed(settings: Settings): Settings {
  const usual = new Map<string, Value>(SETTINGS.map((each) => [each.key, each.usual]));
  usual.set(BUGS, []);
  const kept = Object.entries(settings).filter(([key, value]) => {
    const plain = usual.get(key);
    return plain === undefined || !isSame(plain, value);
  });
  return Object.fromEntries(kept);
}

/** The preset that equals these settings, apart from bugs; undefined if there is none. */
export function presetOf(settings: Settings): Preset | undefined {
  const plain = withBugs(settings, []);
  const names = Object.keys(PRESETS) as Preset[];
  return names.find((name) => {
    const preset: Settings = PRESETS[name];
    const keys = new Set([...Object.keys(preset), ...Object.keys(plain)]);
    return [...keys].every((key) => {
      const [one, other] = [preset[key], plain[key]];
      return one !== undefined && other !== undefined && isSame(one, other);
    });
  });
}

export function bugsOf(settings: Settings): readonly string[] {
  const bugs = settings[BUGS];
  return Array.isArray(bugs) ? (bugs as readonly string[]) : [];
}

const NO_NOOP = 'no-noop';

/**
 * The settings that the reader has chosen, with the bugs of those before. The course's tests forbid a leader's no-op, so
 * choosing their preset switches it off, and choosing another switches it on again. The switch is not part of the preset
 * itself, because addresses with `preset=lab` must keep their runs.
 */
export function chosenAfter(before: Settings, chosen: Settings): Settings {
  const preset = presetOf(chosen);
  if (preset === undefined) return withBugs(chosen, bugsOf(before));
  return withBugs(chosen, [...new Set([...faultsOf(before), ...(preset === 'lab' ? [NO_NOOP] : [])])]);
}

/** The bugs to warn of. In the course's lab, a missing no-op is none. */
export function faultsOf(settings: Settings, mayLackNoOp = presetOf(settings) === 'lab'): readonly string[] {
  return bugsOf(settings).filter((bug) => bug !== NO_NOOP || !mayLackNoOp);
}

/** What Experiment gives a lesson whose election timers are stopped, in ms. Its messages take 50. */
export const LESSON_TIMERS = { least: 1000, retryAfter: 2000 };

/** The settings of a lesson once `timers` and `retry` have run. A lesson with a range of timeouts has running timers already. */
export function withRunningTimers(settings: Settings): Settings {
  const [least, greatest] = [settings['config.election_timeout'] ?? [0, 1]].flat();
  if ((greatest ?? least) !== least) return settings;
  return {
    ...settings,
    'config.election_timeout': [LESSON_TIMERS.least, 2 * LESSON_TIMERS.least],
    'config.heartbeat_interval': Math.min(Number(settings['config.heartbeat_interval'] ?? 50), LESSON_TIMERS.least / 2),
    'clerk.retry_after': LESSON_TIMERS.retryAfter,
  };
}

export function withBugs(settings: Settings, bugs: readonly string[]): Settings {
  return trimmed({ ...settings, [BUGS]: bugs });
}

/**
 * Reads a value that was typed or comes from an address. An invalid value stays text, so that the core can report it.
 */
export function readValue(key: string, text: string): Value {
  const typed = text.trim();
  if (key === BUGS) return typed === '' || typed === 'none' ? [] : typed.split(',');
  const setting = SETTINGS.find((each) => each.key === key);
  switch (setting?.kind) {
    case 'switch':
      return typed === 'true' || typed === 'on' ? true : typed === 'false' || typed === 'off' ? false : typed;
    case 'count-or-none':
      return typed === '' || typed === 'none' ? null : numberIn(typed);
    case 'count':
    case 'percent':
      return numberIn(typed);
    case 'range': {
      const [low = '', high] = typed.split(/\s*[-–]\s*/);
      const [least, greatest] = [numberIn(low), numberIn(high ?? low)];
      return typeof least === 'number' && typeof greatest === 'number' ? [least, greatest] : typed;
    }
    default:
      return typed;
  }
}

function numberIn(text: string): number | string {
  return /^\d{1,12}(\.\d{1,6})?$/.test(text) ? Number(text) : text;
}

/** A value as typed by a reader. */
export function valueText(value: Value): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (!Array.isArray(value)) return String(value);
  return value.join(typeof value[0] === 'number' ? '-' : ',');
}

/** The settings in an address: a preset, and the differences from it. */
export function settingsIn(query: URLSearchParams): Settings {
  const preset = query.get(PRESET);
  const known = preset !== null && Object.hasOwn(PRESETS, preset);
  const base: Settings = known ? PRESETS[preset as Preset] : preset === null ? {} : { preset };
  const own = SETTING_NAMES.filter((key) => key !== PRESET && query.has(key));
  return trimmed({
    ...base,
    ...Object.fromEntries(own.map((key) => [key, readValue(key, query.get(key) ?? '')])),
  });
}

/** The address parameters for these settings. */
export function settingParameters(settings: Settings): readonly (readonly [string, string])[] {
  const preset = presetOf(settings);
  const rest =
    preset === undefined || preset === 'paper'
      ? Object.entries(settings)
      : [
          [PRESET, preset] as const,
          ...Object.entries(settings).filter(([key]) => key === BUGS),
        ];
  return rest.map(([key, value]) => [key, typeof value === 'string' ? value : valueText(value)]);
}

type File = Readonly<Record<string, unknown>>;

/** A run without a scenario, as a scenario file: the export of a plain run at its start, with settings and no end. */
export function fileOf(exported: string, settings: Settings): string {
  return withSettings(JSON.stringify({ ...(JSON.parse(exported) as File), until: undefined }), settings);
}

/** A scenario file with other settings; those not given get their defaults. */
export function withSettings(json: string, settings: Settings): string {
  const file = JSON.parse(json) as File;
  const bare: Record<string, unknown> = { ...file };
  for (const key of SETTING_NAMES) {
    const [part = '', name] = key.split('.');
    const inside = bare[part];
    if (name === undefined) delete bare[part];
    else if (isRecord(inside)) {
      bare[part] = Object.fromEntries(Object.entries(inside).filter(([each]) => each !== name));
    }
  }
  return JSON.stringify(nested(bare, { [PATIENCE]: REQUEST_TIMEOUT, ...settings }));
}

/** The settings of a scenario file. */
export function settingsOf(json: string): Settings {
  const file = JSON.parse(json) as File;
  const base: Settings = file['preset'] === 'production' ? PRESETS.production : {};
  const found: Record<string, Value> = { ...base };
  for (const { key } of SETTINGS) {
    const [part = '', name] = key.split('.');
    const inside = file[part];
    const value = name === undefined ? inside : isRecord(inside) ? inside[name] : undefined;
    if (value !== undefined) found[key] = value as Value;
  }
  // Clients in a scenario never give up, unless the file says so.
  found[PATIENCE] ??= null;
  return trimmed({ ...found, bugs: Array.isArray(file['bugs']) ? (file['bugs'] as string[]) : [] });
}

function nested(file: File, settings: Settings): File {
  const result: Record<string, unknown> = { ...file };
  for (const [key, value] of Object.entries(settings)) {
    const [part = '', name] = key.split('.');
    // Without a number, all servers are members.
    if (name === undefined && value === null) delete result[part];
    else if (name === undefined) result[part] = value;
    else result[part] = { ...(isRecord(result[part]) ? result[part] : {}), [name]: value };
  }
  return result;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
