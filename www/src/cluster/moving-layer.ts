/**
 * Paints everything that moves while time runs on a canvas below the SVG drawing: timers, messages, flows. Changing a
 * single SVG attribute makes the browser check the whole page in every frame, which takes 2.2 ms without a GPU. The
 * canvas is a separate layer and takes 1.1 ms, or 0.2 ms if a worker paints it.
 */
import type { Flow } from './message-flows.ts';
import type { ClusterView } from '../engine/frame.ts';
import type { Size } from './geometry.ts';
import { timerLeft, type Scene } from './ring-layout.ts';
import { glyphOf } from '../narration/message-text.ts';
import { dashesAt, drawFlow, keyOfFlow, styleOfFlow } from './flow-lines.ts';
import { glyphScale, isDying, placeMessages, type PlacedMessage } from './message-places.ts';
import { LEGIBLE, drawMessage, hueOfMessage, isSafe } from './message-pool.ts';
import type { PaintTarget, Picture, Sprite } from './painter.ts';
import { TIMER } from './server-node.ts';
import { Sprites } from './sprites.ts';
import { Stamps } from './stamps.ts';

/** The contents of one frame. */
export interface Moving {
  readonly view: ClusterView;
  readonly time: number;
  readonly scene: Scene;
  /** The flows that replace messages at high speed. */
  readonly flows: readonly Flow[] | undefined;
  readonly realTime: number;
  /** The highlighted messages: selected, or under the pointer. */
  readonly marked: readonly (number | undefined)[];
  /** The servers' elements, whose styles determine the look of their timers. A new list after each change. */
  readonly servers: readonly Element[];
}

/** The numbers of a timer's sprites. */
interface TimerLook {
  readonly track: number;
  readonly arc: number;
}

/** The most looks that are cached. Then all are dropped, because each scene creates some that are never used again. */
const MOST_LOOKS = 400;
/** The real ms between two checks for a new theme. Reading a computed style is too slow for every frame. */
const INK_EVERY = 200;

export class Motion {
  readonly #canvas: HTMLCanvasElement;
  readonly #target: PaintTarget;
  readonly #probes: { readonly messages: SVGElement; readonly flows: SVGElement };
  readonly #sprites: { readonly messages: Sprites; readonly flows: Sprites; readonly timers: Sprites };
  readonly #style: CSSStyleDeclaration;
  readonly #told = new Map<Sprite, number>();
  readonly #stamps = new Stamps();
  #timers: { readonly of: readonly Element[]; readonly looks: readonly TimerLook[] } | undefined;
  #fresh: [number, Sprite][] = [];
  #anew = true;
  #scene: Scene | undefined;
  #ink = '';
  #inkReadAt = -Infinity;
  /** The current content of the canvas; the same picture is not painted twice. */
  #shown: Picture | undefined;

  /** The styles of `canvas` determine the colours of what is painted on `target`. */
  constructor(
    canvas: HTMLCanvasElement,
    target: PaintTarget,
    probes: { readonly messages: SVGElement; readonly flows: SVGElement },
  ) {
    this.#canvas = canvas;
    this.#target = target;
    this.#probes = probes;
    this.#sprites = {
      messages: new Sprites(probes.messages),
      flows: new Sprites(probes.flows),
      timers: new Sprites(probes.messages),
    };
    this.#style = getComputedStyle(canvas);
  }

  /** Whether the painted picture is already visible. */
  get shows(): boolean {
    return this.#target.shows;
  }

  paint(moving: Moving, size: Size, zoom: number): void {
    this.#follow(moving);
    this.#stampTimers(moving);
    this.#stampFlows(moving);
    this.#stampMessages(moving);
    const scale = zoom * devicePixelRatio;
    if (scale !== this.#shown?.scale) this.#canvas.style.setProperty('--device-pixel', `${1 / devicePixelRatio}px`);
    this.#show({
      width: Math.round(size.width * scale),
      height: Math.round(size.height * scale),
      scale,
      stamps: this.#stamps.take(),
      fresh: this.#fresh,
      anew: this.#anew,
    });
  }

  clear(): void {
    if (this.#shown !== undefined) this.#show({ ...this.#shown, stamps: new Float32Array(), fresh: [], anew: false });
    this.#shown = undefined;
  }

  #show(picture: Picture): void {
    if (this.#shown !== undefined && isSame(picture, this.#shown)) return;
    this.#shown = picture;
    this.#fresh = [];
    this.#anew = false;
    this.#target.paint(picture);
  }

  /** A new scene moves the flows, and a new theme changes all colours. */
  #follow({ scene, realTime }: Moving): void {
    if (scene !== this.#scene) this.#sprites.flows.forgetGeometry();
    this.#scene = scene;
    if (Math.abs(realTime - this.#inkReadAt) < INK_EVERY && this.#told.size < MOST_LOOKS) return;
    this.#inkReadAt = realTime;
    const ink = this.#style.color;
    if (ink === this.#ink && this.#told.size < MOST_LOOKS) return;
    this.#ink = ink;
    for (const each of Object.values(this.#sprites)) each.forget();
    this.#told.clear();
    this.#timers = undefined;
    this.#fresh = [];
    this.#anew = true;
  }

  #numberOf(sprite: Sprite): number {
    const told = this.#told.get(sprite);
    if (told !== undefined) return told;
    const number = this.#told.size;
    this.#told.set(sprite, number);
    this.#fresh.push([number, sprite]);
    return number;
  }

  /** If traffic is shown as flows, only held messages are painted. */
  #stampMessages(moving: Moving): void {
    const scale = glyphScale(moving.scene);
    this.#probes.messages.classList.toggle('little', scale < LEGIBLE);
    const { view, flows, time, scene } = moving;
    const messages = flows === undefined ? view.messages : view.messages.filter(({ held }) => held);
    for (const place of placeMessages(messages, time, scene)) this.#stampMessage(place, moving, scale);
  }

  #stampMessage(place: PlacedMessage, { view, marked }: Moving, scale: number): void {
    const { message } = place;
    const states = [
      isDying(message, place.progress) ? 'dying' : '',
      message.held ? 'held' : '',
      isSafe(message, view) ? 'safe' : '',
      marked.includes(message.id) ? 'selected' : '',
    ].filter((each) => each !== '');
    const glyph = Object.values(glyphOf(message, view)).join(' ');
    const name = `${glyph}|${message.value}|${hueOfMessage(message)}|${message.duplicate}|${scale < LEGIBLE}|${states.join(' ')}`;
    const sprite = this.#sprites.messages.of(name, () => {
      const drawn = drawMessage(message, view);
      drawn.classList.add(...states);
      return drawn;
    });
    this.#stamps.shape(this.#numberOf(sprite), tenth(place.x), tenth(place.y), scale);
  }

  #stampFlows({ flows = [], scene, realTime }: Moving): void {
    const offset = dashesAt(realTime);
    for (const flow of flows) {
      const sprite = this.#sprites.flows.known(keyOfFlow(flow)) ?? this.#drawFlow(flow, scene);
      this.#stamps.dashes(this.#numberOf(sprite), offset);
    }
  }

  #drawFlow(flow: Flow, scene: Scene): Sprite {
    return this.#sprites.flows.of(keyOfFlow(flow), () => drawFlow(flow, scene), styleOfFlow(flow));
  }

  #stampTimers({ view, time, scene, servers }: Moving): void {
    if (servers !== this.#timers?.of) this.#timers = { of: servers, looks: servers.map((each) => this.#timerOf(each)) };
    const { looks } = this.#timers;
    view.servers.forEach((server, i) => {
      const place = scene.servers[i];
      const look = looks[i];
      if (place === undefined || look === undefined) return;
      // Rounded to a fifth of a degree.
      const left = server.status === 'crashed' ? 0 : Math.round(1800 * timerLeft(server, time)) / 1800;
      this.#stamps.arc(look.track, place.x, place.y, place.radius + TIMER, 1);
      this.#stamps.arc(look.arc, place.x, place.y, place.radius + TIMER, left);
    });
  }

  #timerOf(server: Element): TimerLook {
    const look = lookOf(server);
    const numberOf = (part: string): number =>
      this.#numberOf(this.#sprites.timers.seen(`${part} ${look}`, () => server.querySelector(`.${part}`)));
    return { track: numberOf('track'), arc: numberOf('arc') };
  }
}

/** Rounded to a tenth of a pixel. */
function tenth(value: number): number {
  return Math.round(10 * value) / 10;
}

function isSame(picture: Picture, shown: Picture): boolean {
  const { width, height, scale, stamps, fresh, anew } = picture;
  return (
    !anew &&
    fresh.length === 0 &&
    width === shown.width &&
    height === shown.height &&
    scale === shown.scale &&
    stamps.length === shown.stamps.length &&
    stamps.every((number, i) => number === shown.stamps[i])
  );
}

/** All attributes of a server that the style sheet uses for its timer. */
function lookOf(server: Element): string {
  const { role, standing, status, hue } = (server as SVGElement).dataset;
  return `${role} ${standing} ${status} ${hue} ${server.getAttribute('class')}`;
}
