/**
 * The state that the parts of the page share. The element `<kvraft-app>` implements it; changing a property updates the
 * page.
 */
import type { LitElement } from 'lit';
import type { Language } from '../i18n/language.ts';
import type { TextKey } from '../i18n/translate.ts';
import type { Guide } from '../lessons/open-lesson.ts';
import type { ActionRuns } from '../player/actions.ts';
import type { OptionProblem, Theme } from '../simulation/url-options.ts';
import type { Cover } from '../ui/room-address.ts';
import type { Trouble } from '../ui/scenario-error.ts';
import type { PagePanel } from '../screen/panels.ts';
import type { Selection } from '../ui/view-events.ts';

export interface PageState extends LitElement {
  /** Resolves when the first run has begun, or loading has failed. */
  readonly ready: Promise<void>;

  language: Language;
  theme: Theme;
  /** The first diagram that is shown, or else the logs. */
  readonly stage: 'logs' | 'space-time' | 'history';
  /** Whether the diagrams also take the cluster's place. */
  wide: boolean;
  /** The invalid parameters of the address. */
  problems: readonly OptionProblem[];
  /** The error of a scenario that could not be opened. */
  trouble: Trouble | undefined;
  /** A short note for the reader. */
  note: TextKey | undefined;
  selection: Selection | undefined;
  /** Whether the list shows all events, not only important ones. */
  allEvents: boolean;
  /** Whether the search in events is open. */
  searching: boolean;
  /** The lesson or challenge beside the cluster. */
  guide: Guide | undefined;
  /** Whether messages have names beside them. */
  names: boolean;
  /** Whether the panels around the cluster are loaded. */
  panelsLoaded: boolean;

  /** The actions that work on the screen that is shown. */
  shownActions(): ActionRuns;
  /** Shows a panel: on a phone in place of the others, on a desktop with them. */
  choose(panel: PagePanel): void;
  /** Whether the room for the reader's own Raft is shown in place of the laboratory. */
  own: boolean;
  /** Shows that room, with a file if one is given. */
  openOwnRaft(file?: File): Promise<void>;
  openBuild(): Promise<void>;
  /** What is shown in place of the simulator. */
  cover: Cover | undefined;
  /** Shows the lab's tests, with the choice in a fragment. */
  openTests(hash?: string): Promise<void>;
  /** Shows a history from a file. Throws a `LabError`. */
  openHistory(file: Blob, name: string): Promise<void>;
  /** Whether the room or a `cover` is shown. */
  readonly isCovered: boolean;
  /** Leaves what has no store of the reader's, sends a Put, and follows it. */
  followWrite(): Promise<void>;
  /** Opens the editor of figures. */
  makeFigure(): Promise<void>;
}
