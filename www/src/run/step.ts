/** What a large button does, or what the headline suggests next. Each has a text `step.…`. */
export type Step = RunStep | ScreenStep;

/** Done by lines of the action language. */
type RunStep =
  | 'crash'
  | 'write'
  | 'write-now'
  | 'cut'
  | 'cut-now'
  | 'lose'
  | 'ask-old'
  | 'read'
  | 'work'
  | 'heal'
  | 'restart'
  | 'repair';

/** Moves in time, or opens something. */
type ScreenStep =
  | 'play'
  | 'skip'
  | 'moment'
  | 'present'
  | 'scenarios'
  | 'follow'
  | 'diagram'
  | 'begin'
  | 'course'
  | 'beside'
  | 'disks';
