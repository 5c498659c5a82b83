/** The words above a run, with one next step. */
import type { CallId } from './command.ts';
import type { Step } from './step.ts';

export interface Headline {
  readonly title: string;
  readonly more: string;
  /** Whether the words are those of a scenario. */
  readonly isTold?: boolean;
  readonly isAlarm?: boolean;
  /** Whether the small line says that the reader's action has begun a branch. */
  readonly tellsBranch?: boolean;
  readonly why?: string | undefined;
  /** The sentence that "Why?" explains, if it is not the title. */
  readonly explained?: string;
  readonly next?: Step | undefined;
  /** Another step, which takes the place of "Why?". */
  readonly aside?: Step | undefined;
  /** The servers and clients of the violation that it reports. */
  readonly accused?: readonly string[];
  /** The client whose request cannot be committed. */
  readonly stuck?: number | undefined;
  /** The call that it speaks of. */
  readonly call?: CallId | undefined;
  /** Whether it asks the reader to act, so that the cluster shows how. */
  readonly invites?: boolean;
  /** Makes a renderer that offers the meaning of each term. It comes with the code that needs it. */
  readonly termMarker?: () => (text: string) => unknown;
  readonly scenario?:
    | undefined
    | {
        /** Its title and its description, and what follows the title in the small line. No title, no line. */
        readonly name: string;
        readonly about: string;
        readonly note: string;
        /** Whether there is a caption in each direction; undefined in a run without captions. */
        readonly ways?: { readonly back: boolean; readonly next: boolean };
      };
}
