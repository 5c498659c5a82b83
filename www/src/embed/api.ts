/**
 * The public interface of `<kvraft-lab>`. These types are published exactly as they are here; names are only added
 * between major versions. Times are virtual milliseconds ("ms") since the beginning of a run, unless stated otherwise.
 */

/** The parts of a run that can be shown, in the order of the attribute. */
export type KvraftView = 'ring' | 'log' | 'spacetime' | 'history' | 'inspector' | 'console' | 'stores' | 'form' | 'server';
/** `full`: the reader can act on the run; `playback`: only move through time; `none`: only look. */
export type KvraftControls = 'full' | 'playback' | 'none';
/** What a plain figure can ask. `linearizable` is about a history, and the others are about logs. */
export type KvraftQuestion = 'arise' | 'fates' | 'election' | 'linearizable';
export type KvraftTheme = 'auto' | 'light' | 'dark';
export type KvraftLoading = 'lazy' | 'eager';

/** The state of a server at a moment. */
export interface KvraftServer {
  /** From 1. */
  readonly id: number;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly status: 'up' | 'crashed' | 'paused';
  readonly term: number;
  /** Indexes in its log, from 1; 0 means none. */
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
}

/** The state of a client at a moment. */
export interface KvraftClient {
  /** From 1. */
  readonly id: number;
  /** Whether it is waiting for a reply. */
  readonly waiting: boolean;
}

/** The state of a run at a moment. Frozen, and never changed later. */
export interface KvraftState {
  readonly time: number;
  /** The time up to which this run has been simulated. */
  readonly end: number;
  readonly playing: boolean;
  /** The seed of the run: an unsigned 64-bit integer, decimal. */
  readonly seed: string;
  /** Give it with the seed to repeat the run. It is missing for a seed that plays as in release 0.1.6. */
  readonly revision?: number | undefined;
  /** The name of the scenario; empty for a run without one. */
  readonly scenario: string;
  /** The running server that leads the highest term; undefined if there is no leader. */
  readonly leader: number | undefined;
  /** The highest term of any server. */
  readonly term: number;
  readonly servers: readonly KvraftServer[];
  readonly clients: readonly KvraftClient[];
  /** The number of messages in flight. */
  readonly messages: number;
  /** The number of events so far. */
  readonly events: number;
  /** The number of violations so far. */
  readonly violations: number;
  /** The hash of the trace so far, 16 hexadecimal digits. Equal runs have the same hash on every machine. */
  readonly hash: string;
}

/** The reply to a client's request. */
export interface KvraftResult {
  readonly client: number;
  /** The client's number for the request. */
  readonly number: number;
  /** `OK`, a value, `ErrNoKey`, `ErrTimeout`, … */
  readonly result: string;
  /** False if the client gave up: then it does not know whether the request was executed. */
  readonly known: boolean;
  /** The duration from the call to the reply. */
  readonly took: number;
  /** The number of attempts. */
  readonly attempts: number;
}

/** The result of an action. */
export type KvraftOutcome =
  /** The action was done; `line` is its normal form. */
  | { readonly kind: 'done'; readonly line: string }
  /** A request was passed to a client. */
  | { readonly kind: 'submitted'; readonly client: number; readonly number: number };

export interface KvraftViolation {
  /** The judge's name, such as `election-safety`. */
  readonly judge: string;
  readonly time: number;
  /** An English sentence with all facts. */
  readonly text: string;
  /** A stable identifier of the sentence, such as `two-leaders`, for translations. */
  readonly code: string;
  /**
   * The facts in the sentence, by name: `{ second: 'S3', term: '2', first: 'S1' }`. A list contains stable words for a
   * part of the sentence, such as "nobody".
   */
  readonly facts: Readonly<Record<string, string | readonly string[]>>;
}

/** The verdict on the run so far. */
export interface KvraftVerdict {
  /** Whether there is no violation, and no expectation of the scenario has failed. */
  readonly ok: boolean;
  readonly judges: readonly {
    readonly judge: string;
    readonly checks: number;
    readonly violations: number;
  }[];
  readonly violations: readonly KvraftViolation[];
  /** The scenario's expectations, in order; `open` means undecided. */
  readonly expectations: readonly { readonly verdict: 'open' | 'met' | 'failed' }[];
}

/** An event of the run. */
export interface KvraftEvent {
  /** The position in the run, from 0. */
  readonly sequence: number;
  readonly time: number;
  /** A stable identifier: `sent`, `delivered`, `became-leader`, `committed`, `crashed`, … */
  readonly kind: string;
  readonly server: number | undefined;
  readonly client: number | undefined;
  readonly term: number | undefined;
  readonly index: number | undefined;
  /** The whole event as in the trace, in English. */
  readonly text: string;
}

/** The formats of `export`. */
export type KvraftExport =
  /** The run as a scenario file. */
  | 'json'
  /** An address that opens the run at this moment. */
  | 'link'
  /** The space-time diagram as a slide of 1280 × 720, or the picture of a plain figure. */
  | 'svg'
  /** All actions so far, one `TICK ACTION` per line. */
  | 'actions'
  /** JSON Lines in the vocabulary of etcd-io/raft's trace validation. */
  | 'etcd'
  /** A log with vector clocks for ShiViz. */
  | 'shiviz';

/** An error; `code` is stable, and `text` is the message in the reader's language. */
export interface KvraftErrorDetail {
  /** `scenario-missing`, `other-version`, `link-damaged`, `attribute`, `wasm-blocked`, … */
  readonly code: string;
  /** The reason in English. */
  readonly message: string;
  readonly text: string;
  /** The name of the attribute, if `code` is `attribute`. */
  readonly attribute: string | undefined;
  /** Whether the error prevents the run. */
  readonly fatal: boolean;
}

/** The lesson that a reader has finished, or the challenge that a reader has solved. */
export interface KvraftFinished {
  /** The value of the attribute `lesson`; empty for a challenge. */
  readonly lesson: string;
  /** The `id` of the challenge. */
  readonly challenge?: string;
  readonly title: string;
}

export interface KvraftEventMap {
  /** A run has begun and is visible. */
  'kvraft-ready': CustomEvent<KvraftState>;
  /**
   * Fired for each event, but not for jumps in time. Of more than 256 events in a frame, only the latest are reported.
   */
  'kvraft-event': CustomEvent<KvraftEvent>;
  'kvraft-violation': CustomEvent<KvraftViolation>;
  /** The current time has changed; fired at most once per frame. */
  'kvraft-time': CustomEvent<{ readonly time: number; readonly playing: boolean }>;
  'kvraft-error': CustomEvent<KvraftErrorDetail>;
  /** The reader has reached the last step of a lesson, or solved a challenge; fired once for each pass or attempt. */
  'kvraft-finished': CustomEvent<KvraftFinished>;
}

/** The attributes and methods of a figure. All events bubble and are composed. */
export interface KvraftApi {
  /**
   * The run to show: the name of a scenario that comes with the element, the URL of a JSON file, or a link (`#r=…`). A
   * child `<script type="application/json">` takes precedence. Empty: a run without a scenario.
   */
  scenario: string;
  /** Without a scenario: the logs at the start, such as `S1: 5 6 7; S2: 5 8; S3: 5 8`. */
  logs?: string;
  /** A story: the console's lines, and captions that begin with `>`. */
  story?: string;
  /** From 0 to 50, for a run without a scenario. */
  clients?: number;
  /** `paper`, `production` or `lab`. Single settings, such as `network.loss`, are only attributes. */
  preset?: string;
  /**
   * A history as rows of bars, such as `C1: |-Wx1-| |-Rx1-|`, in which columns are times. It may also be the text of a
   * child `<pre>` or `<script type="text/plain">`. It is always a plain figure.
   */
  history?: string;
  /**
   * A lesson in place of a run: the name of one that comes with the element, such as `clients`, or the URL of a file.
   * `ready` works, the other methods reject, and `kvraft-ready` is not fired. `session` keeps the reader's progress.
   */
  lesson?: string;
  /** A challenge: the name of one that comes with the element, such as `two-leaders`, the URL of a file, or its JSON. */
  challenge?: string;
  /** A bug of the museum, whose scenario is shown beside the correct run. `ready` works, and the methods reject. */
  beside?: string;
  /** The run of one of the lab's tests, by its name in the page's URL. */
  test?: string;
  /**
   * The table of the lab's tests in place of a run: `kv`, `snapshots` or `raft`. `ready` works, the other methods reject,
   * and `kvraft-ready` is not fired.
   */
  tests?: string;
  /** The bugs of the museum that these tests run with, separated by commas. */
  bugs?: string;
  /**
   * Whether the figure is only a picture of its logs, on white or on no ground. It then has no run: `ready` and
   * `export('svg')` work, the other methods reject, and `kvraft-ready` is not fired.
   */
  plain?: boolean | 'transparent';
  /** Names of questions, separated by spaces. Each hides its answer until the reader opens it. It implies `plain`. */
  ask?: string;
  /** An unsigned 64-bit integer, decimal. Empty: the scenario's own seed, or a random one. */
  seed: string;
  /** The behaviour of servers and Clerks; `4` is today's. Empty: a seed or a scenario plays as it always has. */
  revision?: string;
  /** From 1 to 9, for a run without a scenario, or for `logs`. */
  servers: number;
  /** Names of views, separated by spaces. */
  view: string;
  /** The key whose value the servers show, until the reader uses another. Empty: each shows its latest write. */
  watch: string;
  /** Opens at a station of a request: `1.2.4` is station 4 of C1's request 2. `write` sends a Put, and follows that. */
  follow: string;
  controls: KvraftControls;
  /** Whether to play while the figure is visible; ignored for readers who prefer reduced motion. */
  autoplay: boolean;
  /** Virtual ms per real ms, 0.01 to 100. Empty: a speed at which single messages can be followed. */
  speed: string;
  /** The time at which the run opens. */
  at: number;
  /** The number of the scenario's caption at which the run opens, from 1. */
  slide?: number;
  /** The time at which playing stops; 0 means never. */
  until: number;
  theme: KvraftTheme;
  /** The height without the caption: a number of pixels, or any CSS length. Empty: depends on the views. */
  height: string;
  loading: KvraftLoading;
  /**
   * A name under which the reader's run is kept across reloads; must be unique in the page. Empty: the run is not kept.
   */
  session: string;
  /** The page that the link "open in KVRaft Lab" opens. `none`: no such link. */
  page: string;

  /** Resolves when a run has begun or a plain figure is drawn; rejects if that fails. Each new run has a new promise. */
  readonly ready: Promise<void>;
  /** The current time; 0 before a run has begun. */
  readonly time: number;
  readonly playing: boolean;
  /** The current state of the run; undefined before one has begun. */
  readonly state: KvraftState | undefined;

  // Each of these methods first loads the figure if necessary.

  /** Lets time run while the figure is visible. */
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Moves forward by `n` events, or back if negative, and pauses. */
  step(n?: number): Promise<void>;
  /** Goes to a time from 0 to 3600000, simulating up to it if necessary, and pauses. */
  seek(time: number): Promise<void>;
  /** Starts the same run from its beginning. */
  reset(): Promise<void>;
  /**
   * Executes a command of the action language, such as `crash leader`. Rejects with the reason if it is not possible.
   */
  act(action: string): Promise<KvraftOutcome>;
  /**
   * Passes a request such as `put x 1` or `c2 get x` to a client, and resolves with the reply. If time is paused,
   * simulates until the reply.
   */
  submit(command: string): Promise<KvraftResult>;
  /** The judges' verdict on the run so far. */
  check(): Promise<KvraftVerdict>;
  export(kind: KvraftExport): Promise<string>;
}

export interface KvraftLabElement extends HTMLElement, KvraftApi {
  addEventListener<K extends keyof KvraftEventMap>(
    type: K,
    listener: (this: KvraftLabElement, event: KvraftEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<K extends keyof HTMLElementEventMap>(
    type: K,
    listener: (this: KvraftLabElement, event: HTMLElementEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/** The element's class; in Node, an empty class. */
export declare const KvraftLab: {
  new (): KvraftLabElement;
  readonly prototype: KvraftLabElement;
};

declare global {
  interface HTMLElementTagNameMap {
    'kvraft-lab': KvraftLabElement;
  }
}
