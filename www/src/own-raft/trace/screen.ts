/** What every panel of a recorded run is given. */
import type { ExplanationView, JudgedRun, MomentView, Variable } from '../../engine/evidence.ts';
import type { ClusterView } from '../../engine/frame.ts';
import type { ShownPanels } from '../../ui/shown-panels.ts';
import type { CorrectRun } from './correct-run.ts';
import type { Panel } from './panels.ts';
import type { OpenPlace } from './place-link.ts';
import type { Speech } from '../speech.ts';
import type { Visit } from './visit.ts';

/** What the panels show, and what they can do. */
export interface Screen {
  readonly visit: Visit;
  readonly shown: ShownPanels<Panel>;
  readonly speech: Speech;
  readonly theme: string;
  /** The cluster at the current moment. */
  readonly moment: MomentView;
  readonly view: ClusterView;
  /** Null if the run has none; undefined until it is made. */
  readonly correct: CorrectRun | null | undefined;
  /** All runs of the file. */
  readonly runs: readonly JudgedRun[];
  readonly found: readonly Found[];
  /** The length of the time line, in ms. */
  readonly end: number;
  /** Whether it plays, or the reader drags the cursor. Then nothing may read the run from its start. */
  readonly isMoving: boolean;
  readonly transport: unknown;
  readonly seek: (time: number) => void;
  readonly choose: (run: JudgedRun, subject: number) => void;
  /** Opens another run, at a time or else at its subject. */
  readonly openAt: (run: JudgedRun, time?: number) => void;
  readonly inspect: (server: number) => void;
  readonly open: OpenPlace;
  readonly goToWrite: (server: number, variable: Variable, upTo?: number) => void;
  /** Asks for a file, as the door does. */
  readonly browse: () => void;
  /** Leaves for the laboratory, with a scenario at a time. */
  readonly play: (scenario: string, at: number) => void;
}

/** A finding, with its run and its position in that run's report. */
export interface Found {
  readonly run: JudgedRun;
  readonly subject: number;
  readonly explanation: ExplanationView;
  /** The same number for findings with one cause. */
  readonly cause: number | undefined;
}
