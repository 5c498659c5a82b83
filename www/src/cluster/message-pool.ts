/** The messages in flight as SVG elements, while time is paused and in exported pictures. See also moving-layer.ts. */
import type { ClusterView, MessageInFlight } from '../engine/frame.ts';
import { glyphScale, isDying, placeMessages } from './message-places.ts';
import type { Scene } from './ring-layout.ts';
import { glyphOf } from '../narration/message-text.ts';
import { hueOf } from '../ui/tokens.ts';
import { placeNames, type NamedMessage } from './message-names.ts';
import { aim, drawGlyph, svgElement } from './message-glyphs.ts';

/** Below this scale there is no room for a number in a glyph. */
export const LEGIBLE = 0.75;
/** The most messages that have visible names. */
const NAMED = 30;

interface Drawn {
  readonly element: SVGElement;
  /** The message's name, in the layer above the servers. */
  readonly name: SVGElement | undefined;
  /** Identifies the message's content, because other runs and branches reuse its number. */
  readonly what: string;
  dying: boolean;
}

export class MessagePool {
  /** With reduced motion, messages stay half way between sender and receiver instead of travelling. */
  calm = false;
  /** Returns the name of a message; undefined if names are hidden. */
  nameOf: ((message: MessageInFlight) => string) | undefined;

  readonly #layer: SVGElement;
  readonly #names: SVGElement;
  readonly #drawn = new Map<number, Drawn>();
  #selected: number | undefined;

  constructor(layer: SVGElement, names: SVGElement) {
    this.#layer = layer;
    this.#names = names;
  }

  /** Moves, adds and removes the drawings. If traffic is shown as flows, only held messages are drawn. */
  paint(view: ClusterView, time: number, scene: Scene, flowing = false): void {
    const seen = new Set<number>();
    const named: NamedMessage[] = [];
    const scale = glyphScale(scene);
    const sized = scale === 1 ? '' : ` scale(${scale.toFixed(2)})`;
    this.#layer.classList.toggle('little', scale < LEGIBLE);
    // With more messages the names would cover each other.
    this.#names.classList.toggle('named', view.messages.length <= NAMED);
    const messages = flowing ? view.messages.filter(({ held }) => held) : view.messages;
    for (const place of placeMessages(messages, this.calm ? undefined : time, scene)) {
      const { message } = place;
      seen.add(message.id);
      let drawn = this.#drawn.get(message.id);
      if (drawn?.what !== whatIs(message)) {
        if (drawn !== undefined) erase(drawn);
        drawn = this.#add(message, view, place.heading);
      }
      drawn.element.setAttribute(
        'transform',
        `translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})${sized}`,
      );
      if (drawn.name !== undefined) named.push({ name: drawn.name, at: place, half: place.half });
      drawn.element.classList.toggle('held', message.held);
      drawn.element.classList.toggle('safe', isSafe(message, view));
      const dying = isDying(message, place.progress);
      if (dying !== drawn.dying) {
        drawn.dying = dying;
        drawn.element.classList.toggle('dying', dying);
      }
    }
    if (view.messages.length <= NAMED) placeNames(named, scene);
    for (const [id, drawn] of this.#drawn) {
      if (seen.has(id)) continue;
      erase(drawn);
      this.#drawn.delete(id);
    }
  }

  /** Removes all drawings when the scene changes, because each drawing contains its direction. */
  clear(): void {
    for (const drawn of this.#drawn.values()) erase(drawn);
    this.#drawn.clear();
  }

  mark(selected: number | undefined): void {
    this.#selected = selected;
    for (const [id, drawn] of this.#drawn) {
      drawn.element.classList.toggle('selected', id === selected);
    }
  }

  #add(message: MessageInFlight, view: ClusterView, heading: number): Drawn {
    const element = drawMessage(message, view);
    element.classList.toggle('selected', message.id === this.#selected);
    let name: SVGElement | undefined;
    if (this.nameOf !== undefined) {
      name = svgElement('text', { class: 'what' });
      name.textContent = this.nameOf(message);
      this.#names.append(name);
    }
    aim(element, heading);
    // No heartbeat on the same way may cover a text.
    if (message.value) this.#layer.append(element);
    else this.#layer.prepend(element);
    const drawn: Drawn = { element, name, what: whatIs(message), dying: false };
    this.#drawn.set(message.id, drawn);
    return drawn;
  }
}

/** Draws a message at the origin. The classes `dying`, `held`, `safe` and `selected` are its states. */
export function drawMessage(message: MessageInFlight, view: ClusterView): SVGElement {
  const element = svgElement('g', {
    class: message.duplicate ? 'message duplicate' : 'message',
    'data-message': message.id,
    'data-kind': message.kind,
    'data-hue': hueOfMessage(message),
  });
  element.append(...drawGlyph(glyphOf(message, view), message.value));
  return element;
}

/** Messages between clients and servers have no term. */
export function hueOfMessage({ from, to, term }: MessageInFlight): number {
  return from < 0 || to < 0 ? -1 : hueOf(term);
}

/** Whether a message carries only entries that are committed already, as to a follower that catches up. */
export function isSafe({ kind, from, term, a, b, isCommitted }: MessageInFlight, { servers }: ClusterView): boolean {
  const sender = servers[from - 1];
  return kind === 'append-entries' && 0 < a && sender?.term === term && (b + a <= sender.commitIndex || isCommitted === true);
}

function erase({ element, name }: Drawn): void {
  element.remove();
  name?.remove();
}

/** In another run or branch, the same id may belong to another message. */
function whatIs({ kind, from, to, term, a, b, value, duplicate }: MessageInFlight): string {
  return `${kind} ${from} ${to} ${term} ${a} ${b} ${value} ${duplicate}`;
}
