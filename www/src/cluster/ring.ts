/**
 * The cluster. Servers and clients are a Lit template, which is rendered when their facts change. Moving things are
 * painted on a canvas while time runs. When time is paused they are SVG elements, which can be hovered, printed and
 * saved.
 */
import { html, nothing, type PropertyValues } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { EMPTY_VIEW, type ClusterView, type MessageInFlight, type Party } from '../engine/frame.ts';
import type { Call } from '../run/command.ts';
import { FLOWS_FROM } from '../run/playback.ts';
import { isCommand } from '../ui/command-key.ts';
import { Translated } from '../ui/translated.ts';
import { Flows, type Flow } from './message-flows.ts';
import { scaleOf, type Point, type Size } from './geometry.ts';
import { layout, magnification, timerLeft, type Scene } from './ring-layout.ts';
import { describe, messageName, partyName } from '../narration/message-text.ts';
import { tallyOf, type Tally } from '../run/majority.ts';
import { carriedBy, endsCommitted, storedOn, type Values } from '../run/values.ts';
import { dial } from './dial.ts';
import type { Detail, Mark } from './party-marks.ts';
import { cutHint, cutLines, wallLines } from './wall-lines.ts';
import { ringStyles } from './ring.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import type { Drawing } from './export-picture.ts';
import { messageUnder, nearest, type Target } from './hit-test.ts';
import { clientNode, hasCaption } from './client-node.ts';
import { dashesAt, drawFlow, keyOfFlow } from './flow-lines.ts';
import { Hand, type Gesture } from './pointer-gestures.ts';
import { askingLines, grounds, linkHits, linkLines } from './link-lines.ts';
import { glyphScale, placeMessages } from './message-places.ts';
import { LEGIBLE, MessagePool } from './message-pool.ts';
import { Motion } from './moving-layer.ts';
import { Painter, type PaintTarget } from './painter.ts';
import { serverNode, type PartyState } from './server-node.ts';
import { differs, signal, type Named, type Selection } from '../ui/view-events.ts';
import { watchSize } from '../ui/resize-controller.ts';
import type { Allows } from './menu-items.ts';
import { menuOf, ownerOf, type Menu } from './menu-owner.ts';

/** The description of the thing under the pointer. */
interface Tip {
  readonly message: number;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

/** Events that close a menu, because it does not scroll with the page. */
const ELSEWHERE = ['pointerdown', 'scroll', 'wheel'];

let controls: typeof import('./ring-controls.ts') | undefined;

/** The page has a note for a part that cannot be fetched. */
export async function fetchControls(): Promise<void> {
  controls ??= await import('./ring-controls.ts').catch(() => undefined);
}

export class KvraftRing extends Translated {
  static override properties = {
    selection: { attribute: false },
    calls: { attribute: false },
    accused: { attribute: false, hasChanged: differs },
    hints: { attribute: false },
    marks: { attribute: false },
    lit: { attribute: false },
    subject: { attribute: false, hasChanged: differs },
    hides: { attribute: false, hasChanged: differs },
    termless: { attribute: false, hasChanged: differs },
    tally: { attribute: false, hasChanged: differs },
    acts: { attribute: false },
    allows: { attribute: false },
    inspects: { attribute: false, hasChanged: differs },
    menu: { state: true },
    tip: { state: true },
    gesture: { state: true },
    names: { attribute: false },
    paintInWorker: { attribute: false },
  };
  static override styles = [shared, ringStyles];

  declare selection: Selection | undefined;
  /** The latest call of each client. */
  declare calls: readonly (Call | undefined)[];
  /** The names of the servers in a violation. */
  declare accused: readonly string[];
  /** Whether scissors show how to cut the network. */
  declare hints: boolean;
  /** A lesson's marks. Once this is set, only the parties that they offer are buttons. */
  declare marks: ReadonlyMap<Party, Mark> | undefined;
  /** The thing whose name the reader points at. */
  declare lit: Named | undefined;
  /** The things that a step is about. The others are dimmed. */
  declare subject: readonly Named[] | undefined;
  declare hides: readonly Detail[];
  /** The servers whose terms are defaults, which the picture must not state. */
  declare termless: readonly number[] | undefined;
  /** What the dial counts, in place of what matters most at the moment. */
  declare tally: Tally | undefined;
  /** Whether the reader can act on the cluster, or only look at it. */
  declare acts: boolean;
  /** Limits what menus offer. */
  declare allows: Allows | undefined;
  /** The things that an item of their menu selects, because that opens a panel and moves the picture. A click selects the others. */
  declare inspects: readonly Selection['kind'][];
  /** Whether messages have their names beside them also while time runs. */
  declare names: boolean;
  /** Passes the canvas to a worker. If it is undefined or fails, the page paints the canvas itself. */
  declare paintInWorker: ((canvas: HTMLCanvasElement) => Promise<PaintTarget | undefined>) | undefined;
  declare menu: Menu | undefined;
  declare tip: Tip | undefined;
  /** The wall being drawn, or the server being dragged. */
  declare gesture: Gesture | undefined;
  /** The values in stores, logs and messages, for the next `paint`. A recorded run has none. */
  values: Values | undefined;

  /** The view as it was given, and with the texts on its messages, which depend on the size. */
  #given: ClusterView = EMPTY_VIEW;
  #view: ClusterView = EMPTY_VIEW;
  #time = 0;
  #box: Size = { width: 0, height: 0 };
  /** The size of the picture in its own units; one unit is `#zoom` pixels on the screen. */
  #size: Size = { width: 0, height: 0 };
  #zoom = 1;
  #scene: Scene = layout(EMPTY_VIEW, this.#size);
  #bridges: typeof import('./bridges.ts') | undefined;
  #sceneKey = '';
  #key = '';
  #pool: MessagePool | undefined;
  #motion: Motion | undefined;
  #hasPainter = false;
  /** Whether moving things are on the canvas, not in the SVG. */
  #moving = false;
  readonly #flows = new Flows();
  /** Identifies the flows in the SVG. */
  #flowsShown = '';
  /** The speed of time; 0 when paused. */
  #speed = 0;
  #realTime = 0;
  /** The SVG elements of the servers and their timers. */
  #servers: readonly SVGElement[] = [];
  #arcs: readonly SVGElement[] = [];
  /** The message under the pointer. */
  #over: number | undefined;
  /** The point that was pressed to open the menu; undefined after a key. */
  #pressed: Point | undefined;
  /** How far the page was scrolled when the menu opened. */
  #scrollAtOpening: Point | undefined;
  #focused = 1;
  #waits = false;
  #calm = false;
  readonly #hand = new Hand({
    targetAt: (event, finger) => this.#targetAt(event, finger),
    at: (event) => this.#at(event),
    show: (gesture) => {
      this.menu = undefined;
      this.tip = undefined;
      this.gesture = gesture;
    },
    finish: (gesture) => (controls ? this.#finish(gesture) : void fetchControls().then(() => this.#finish(gesture))),
    open: (target, at) => this.#open(menuOf(target, at), at, true),
    wait: (waits) => signal(this, 'lab-wait', { waits }),
  });
  #still = false;

  constructor() {
    super();
    this.calls = [];
    this.accused = [];
    this.hides = [];
    this.inspects = [];
    this.hints = false;
    this.acts = true;
    this.names = false;
    this.paintInWorker = undefined;
    watchSize(this, ({ width, height }) => {
      this.#box = { width, height };
      // While the canvas is in use, the next frame paints it anyway.
      if (this.#moving) this.#layOut(this.#view);
      else this.paint(this.#given, this.#time, this.#speed, this.#realTime);
      // A menu that followed its owner would move under the pointer.
      this.#closeMenu();
    });
    this.addEventListener('pointerdown', () => (this.#hand.spent = false), { capture: true });
    // The browser treats lifting a finger soon after a long press as a tap. That would move the focus from the menu to
    // the element below the finger, and so close the menu.
    this.addEventListener('mousedown', (event) => this.#hand.spent && event.preventDefault(), { capture: true });
    for (const name of ['pointerover', 'focusin', 'click']) this.addEventListener(name, () => void this.#fetchControls());
    this.addEventListener('click', this.#onlyClicks, { capture: true });
  }

  #finish(gesture: Gesture): void {
    const line = controls?.gestureLine(gesture, this.#view, this.#scene);
    if (line !== undefined) signal(this, 'lab-run', { lines: [line] });
  }

  /** The end of a gesture is not a click, not even on the menu that a long press has opened under the finger. */
  readonly #onlyClicks = (event: MouseEvent): void => {
    // A click without a pointer comes from the keyboard.
    if (!this.#hand.spent || event.detail === 0) return;
    this.#hand.spent = false;
    event.stopPropagation();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    for (const event of ELSEWHERE) this.ownerDocument.addEventListener(event, this.#outside);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    for (const event of ELSEWHERE) this.ownerDocument.removeEventListener(event, this.#outside);
  }

  /** The layers of the drawing from bottom to top; moving things are put into them first. */
  get drawing(): Drawing | undefined {
    this.rest();
    const [ground, ...above] = this.renderRoot.querySelectorAll('svg');
    return ground === undefined ? undefined : [ground, ...above];
  }

  /** The flows that replace messages at high speed. */
  get flows(): readonly Flow[] | undefined {
    return FLOWS_FROM <= this.#speed ? this.#flows.all : undefined;
  }

  /** The position of a message, in CSS pixels from the corner of this element. */
  placeOf(id: number): Point | undefined {
    const place = placeMessages(this.#view.messages, this.#time, this.#scene).find(({ message }) => message.id === id);
    return place && { x: place.x * this.#zoom, y: place.y * this.#zoom };
  }

  readonly #outside = (event: Event): void => {
    // The event of a scroll comes with the next frame, which can be after the tap that opened the menu.
    if (event.type === 'scroll' && !differs(this.#scrollAtOpening, { x: scrollX, y: scrollY })) return;
    // The document hears nothing of a panel that scrolls, except the wheel.
    const own = event.type === 'wheel' ? this.renderRoot.querySelector('.menu') : this;
    if (!event.composedPath().some((each) => each === own)) this.menu = undefined;
  };

  /**
   * Shows the cluster at `time`; call it once per frame. It renders only changes. `speed` is the speed of time, 0 when
   * paused; `realTime` is the time of the frame. Texts are updated only if `due`.
   */
  paint(view: ClusterView, time: number, speed = 0, realTime = 0, due = true): void {
    const isRacing = FLOWS_FROM <= speed;
    this.toggleAttribute('racing', isRacing);
    this.#time = time;
    this.#realTime = realTime;
    this.#speed = speed;
    if (isRacing) this.#flows.see(view, realTime);
    else this.#flows.clear();
    this.#layOut(view);
    this.#given = view;
    this.#view = this.values && !isRacing ? labelled(view, this.values, this.#scene) : view;
    if (due) this.#look(view);
    this.#move();
  }

  #layOut(view: ClusterView): void {
    const hasDial = !this.hides.includes('dial') && (this.tally ?? this.values) !== undefined;
    const sceneKey = `${sceneKeyOf(view, this.#box)} ${hasDial}`;
    if (sceneKey !== this.#sceneKey) {
      this.#sceneKey = sceneKey;
      this.#zoom = magnification(this.#box, view.servers.length);
      this.#size = { width: this.#box.width / this.#zoom, height: this.#box.height / this.#zoom };
      this.#scene = { ...layout(view, this.#size), ...(hasDial ? {} : { dial: undefined }) };
      this.style.setProperty('--scale', String(scaleOf(this.#scene.servers[0]?.radius ?? 36)));
      this.#pool?.clear();
      this.requestUpdate();
      if (0 < this.#scene.walls.length) void this.#loadBridges();
    }
  }

  async #loadBridges(): Promise<void> {
    if (this.#bridges !== undefined) return;
    this.#bridges = await import('./bridges.ts').catch(() => undefined);
    if (this.#bridges === undefined) return;
    // The search for the walls' ways has come with them.
    this.#sceneKey = '';
    this.#layOut(this.#view);
    this.#move();
  }

  #look(view: ClusterView): void {
    const key = this.#factsKey(view);
    if (key === this.#key) return;
    this.#key = key;
    this.requestUpdate();
  }

  /** After a jump in time or in a new run everything is different, so the menu closes. */
  arrive(): void {
    this.menu = undefined;
  }

  /** When time is paused, pointers show the directions of messages; otherwise their motion does. */
  set still(still: boolean) {
    this.#still = still;
    this.#picture?.classList.toggle('still', still);
  }

  /** With reduced motion, things jump from state to state. */
  set calm(calm: boolean) {
    this.#calm = calm;
    if (this.#pool !== undefined) this.#pool.calm = calm;
  }

  get #picture(): SVGSVGElement | null {
    return this.renderRoot.querySelector<SVGSVGElement>('.picture');
  }

  /** Selects the next message in flight after the selected one, for the keyboard. */
  nextMessage(step: 1 | -1): void {
    const messages = this.#view.messages;
    if (messages.length === 0) return;
    const id = this.selection?.kind === 'message' ? this.selection.message.id : undefined;
    const at = messages.findIndex((message) => message.id === id);
    const next = messages[at < 0 ? 0 : (at + step + messages.length) % messages.length];
    if (next !== undefined)
      signal(this, 'lab-select', { selection: { kind: 'message', message: next } });
  }

  /** All that the ring's texts show. `Changes` cannot replace this key: most events change no text. */
  #factsKey(view: ClusterView): string {
    const { values } = this;
    const parts = [values?.key, values && JSON.stringify(tallyOf(view, values)), this.#bridges?.bridgesOf(view, this.#scene)];
    for (const s of view.servers) {
      const key = `${s.role} ${s.status} ${s.term} ${s.lastIndex} ${s.commitIndex} ${s.pendingWrites} ${s.votes} ${s.asksFirst} ${s.voters} ${s.learners} ${s.clock} ${Object.values(s.labels ?? s.disk).join()}`;
      parts.push(key);
      if (values) parts.push(`${s.lastApplied} ${s.storeKeys} ${storedOn(values, s.id)?.text} ${values.logs[s.id - 1]?.at(-1)?.term}`);
    }
    for (const c of view.clients) parts.push(`${c.waiting} ${c.attempts} ${c.target}`);
    if (view.servers.some((s) => s.role === 'candidate')) {
      for (const m of view.messages) if (m.kind.endsWith('vote-response')) parts.push(`v${m.id}`);
    }
    return parts.join(';');
  }

  #move(): void {
    // When a message arrives and disappears, the browser sends no event for the pointer.
    const { tip } = this;
    if (tip !== undefined && !this.#view.messages.some((m) => m.id === tip.message)) {
      this.tip = undefined;
    }
    const { menu } = this;
    if (menu !== undefined && 'message' in menu) {
      const now = this.#view.messages.find((m) => m.id === menu.message.id);
      if (now === undefined) this.menu = undefined;
      else if (now.held !== menu.message.held) this.menu = { ...menu, message: now };
    }
    // The canvas is below the servers, but names must be above them; and with reduced motion nothing moves.
    if (0 < this.#speed && !this.#calm && !this.names) this.#run();
    else this.rest();
  }

  #run(): void {
    this.#createPainter();
    if (this.#motion !== undefined) this.#paint(this.#motion);
    if (this.#moving) return;
    // A worker needs a moment for its first picture; until then the SVG elements stay.
    if (this.#motion?.shows !== true) {
      this.#draw();
      return;
    }
    this.#show(true);
    // Forget the message under the pointer: removed elements do not send pointerleave.
    this.#left();
    this.#pool?.clear();
    this.#drawFlows();
  }

  #show(moving: boolean): void {
    this.#moving = moving;
    for (const each of this.renderRoot.querySelectorAll('.picture, canvas')) each.classList.toggle('moving', moving);
  }

  #paint(motion: Motion): void {
    const { selection } = this;
    motion.paint(
      {
        view: this.#view,
        time: this.#time,
        scene: this.#scene,
        flows: this.flows,
        realTime: this.#realTime,
        marked: [selection?.kind === 'message' ? selection.message.id : undefined, this.#over],
        servers: this.#servers,
      },
      this.#size,
      this.#zoom,
    );
  }

  /** Moves everything from the canvas into the SVG, until the next frame of a run. */
  rest(): void {
    if (this.#moving) this.#show(false);
    this.#motion?.clear();
    this.#draw();
  }

  /** Draws moving things as SVG elements. */
  #draw(): void {
    for (const [i, server] of this.#view.servers.entries()) {
      const left = server.status === 'crashed' ? 0 : timerLeft(server, this.#time);
      const shown = this.#calm ? Math.ceil(left * 6) / 6 : left;
      this.#arcs[i]?.setAttribute('stroke-dasharray', `${shown.toFixed(3)} 2`);
    }
    const { flows } = this;
    this.#pool?.paint(this.#view, this.#time, this.#scene, flows !== undefined);
    this.#drawFlows(flows);
  }

  #drawFlows(flows: readonly Flow[] = []): void {
    // All dashes have the same offset. With reduced motion it is constant, so usually nothing has changed.
    const offset = this.#calm ? 0 : dashesAt(this.#realTime);
    const shown = flows.length === 0 ? '' : [this.#sceneKey, offset, ...flows.map(keyOfFlow)].join();
    if (shown === this.#flowsShown) return;
    this.#flowsShown = shown;
    const drawn = flows.map((flow) => drawFlow(flow, this.#scene, offset)).filter((each) => each !== undefined);
    this.renderRoot.querySelector('.flows:not(.probe)')?.replaceChildren(...drawn);
  }

  override render() {
    const { t } = this;
    const view = this.#view;
    const scene = this.#scene;
    const tally = this.hides.includes('dial') ? undefined : (this.tally ?? (this.values && tallyOf(view, this.values)));
    // Nobody writes to a cluster without clients.
    const hasValues = !this.hides.includes('values') && (0 < view.clients.length || view.servers.some(({ storeKeys }) => 0 < storeKeys));
    const bridged = this.#bridges?.answeredAcross(view, scene, this.calls);
    const box = `0 0 ${Math.max(1, scene.size.width)} ${Math.max(1, scene.size.height)}`;
    // With its own size, a drawing does not lay out all its texts once more between a resize and its next update.
    const size = `width:${this.#box.width}px;height:${this.#box.height}px`;
    return html`
      <svg viewBox=${box} .style=${size} role="none">
        ${linkLines(view, scene)}
        ${wallLines(scene, view.first, t)}
        ${this.#bridges?.bridgeLine(this.#bridges.bridgesOf(view, scene, bridged), scene)}
        ${askingLines(view, scene, bridged)}
        ${cutLines(scene, view.first, t)}
        ${grounds(view, scene, t)}
        <g class="messages probe"></g>
        <g class="flows probe"></g>
      </svg>
      <canvas aria-hidden="true"></canvas>
      <svg
        class="picture"
        viewBox=${box}
        .style=${size}
        role="group"
        aria-label=${t('ring.label')}
        @click=${this.#click}
        @keydown=${this.#keydown}
        @pointerover=${this.#hover}
        @pointerout=${this.#left}
        @pointerdown=${(event: PointerEvent) => this.acts && this.#hand.down(event)}
        @pointermove=${this.#pointed}
        @pointerup=${() => this.#hand.up()}
        @pointercancel=${() => this.#hand.cancel()}
        @contextmenu=${(event: MouseEvent) => this.acts && this.#hand.context(event)}
      >
        ${this.acts ? guard([scene, t], () => linkHits(scene, view, t)) : nothing}
        <g class="flows" aria-hidden="true"></g>
        <g class="messages" aria-hidden="true"></g>
        ${tally && scene.dial ? dial(tally, view, scene.dial, t) : nothing}
        ${view.clients.map((client, i) => clientNode(client, this.calls[i], view, scene, this.#stateOf(-client.id), t))}
        ${view.servers.map((server, i) => {
          const place = scene.servers[i];
          if (place === undefined) return nothing;
          return serverNode(
            server,
            place,
            view,
            {
              ...this.#stateOf(server.id),
              menuOpen: this.acts || this.inspects.includes('server') ? this.#serverOfMenu === server.id : undefined,
              accused: this.accused.includes(partyName(server.id, view.first)),
              values: hasValues ? this.values : undefined,
              hides: this.termless?.includes(server.id) ? [...this.hides, 'terms'] : this.hides,
            },
            t,
          );
        })}
        ${this.hints ? cutHint(scene) : nothing}
        <g class="names" aria-hidden="true"></g>
        ${this.gesture === undefined ? nothing : controls?.gestureDrawing(this.gesture, scene, view.first, t)}
      </svg>
      ${
        this.menu === undefined
          ? nothing
          : this.#menu(this.menu)
      }
      ${this.gesture === undefined ? nothing : html`<div class="tip wall-tip" role="status">${controls?.gestureText(this.gesture, view, scene, t)}</div>`}
      ${this.tip === undefined || this.gesture !== undefined ? nothing : html`<div class="tip" aria-hidden="true">${this.tip.text}</div>`}
    `;
  }

  #menu(menu: Menu) {
    const { acts, allows, t } = this;
    const selection = ownerOf(menu);
    const inspect = (): void => {
      this.#closeMenu();
      signal(this, 'lab-select', { selection });
    };
    return controls?.menuView(menu, { view: this.#view, key: this.values?.key, acts, allows, t }, {
      inspect: selection && this.inspects.includes(selection.kind) ? inspect : undefined,
      run: (lines) => {
        this.#closeMenu();
        signal(this, 'lab-run', { lines });
      },
      page: (page) => {
        this.menu = { server: this.#serverOfMenu ?? 1, page };
      },
      close: () => this.#closeMenu(),
    });
  }

  get #serverOfMenu(): number | undefined {
    return this.menu !== undefined && 'server' in this.menu ? this.menu.server : undefined;
  }

  #stateOf(party: Party): PartyState {
    const { selection, marks, lit } = this;
    const [own, meant] = [marks?.get(party), lit?.servers ?? this.subject?.flatMap(({ servers }) => servers) ?? []];
    const mark: Mark | undefined = 0 < meant.length ? { ...own, look: meant.includes(party) ? 'lit' : undefined } : own;
    const selected = selection?.kind === (party < 0 ? 'client' : 'server') && selection.id === Math.abs(party);
    if (marks === undefined) return { selected, mark, tabindex: this.#focused === party ? 0 : -1 };
    return { selected, mark, tabindex: mark?.offer === undefined ? undefined : 0 };
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (this.#pool === undefined) this.#begin();
    this.still = this.#still;
    this.toggleAttribute('dims', 0 < (this.subject?.length ?? 0));
    this.toggleAttribute('names', this.names);
    if (this.#pool !== undefined && (changed.has('hides') || changed.has('t'))) {
      const { t } = this;
      this.#pool.nameOf = this.hides.includes('names') ? undefined : (message) => t(messageName(message));
      this.#pool.clear();
    }
    this.#servers = [...this.renderRoot.querySelectorAll<SVGElement>('.server')];
    this.#arcs = [...this.renderRoot.querySelectorAll<SVGElement>('[data-arc]')];
    // While the canvas is in use, the next frame paints it anyway.
    if (!this.#moving) this.#move();
    if (changed.has('selection')) {
      this.#pool?.mark(this.selection?.kind === 'message' ? this.selection.message.id : undefined);
    }
    if (changed.has('menu')) {
      this.#placeMenu();
      this.renderRoot.querySelector<HTMLElement>('.menu button')?.focus();
      const waits = this.menu !== undefined && 'message' in this.menu;
      if (waits !== this.#waits) signal(this, 'lab-wait', { waits });
      this.#waits = waits;
    }
    const tip = this.renderRoot.querySelector<HTMLElement>('.tip');
    if (tip !== null && this.tip !== undefined) this.#place(tip, this.tip.x, this.tip.y + 18);
  }

  #begin(): void {
    const messages = this.#group('.messages:not(.probe)');
    const names = this.#group('.names');
    if (messages === null || names === null) return;
    this.#pool = new MessagePool(messages, names);
    this.#pool.calm = this.#calm;
  }

  /** Creates the canvas painter when something moves for the first time. */
  #createPainter(): void {
    if (this.#hasPainter) return;
    const canvas = this.renderRoot.querySelector('canvas');
    const messages = this.#group('.messages.probe');
    const flows = this.#group('.flows.probe');
    if (canvas === null || messages === null || flows === null) return;
    this.#hasPainter = true;
    const begin = (target: PaintTarget | undefined): void => {
      const pen = target === undefined ? canvas.getContext('2d') : null;
      const painter = pen === null ? target : new Painter(pen);
      if (painter !== undefined) this.#motion = new Motion(canvas, painter, { messages, flows });
    };
    if (this.paintInWorker === undefined) begin(undefined);
    else void this.paintInWorker(canvas).then(begin);
  }

  #group(name: string): SVGElement | null {
    return this.renderRoot.querySelector<SVGElement>(name);
  }

  #placeMenu(): void {
    const popup = this.renderRoot.querySelector<HTMLElement>('.menu');
    if (popup === null || this.menu === undefined) return;
    const picture = this.getBoundingClientRect();
    controls?.placeMenu(popup, this.menu, { view: this.#view, scene: this.#scene, picture, pressed: this.#pressed });
  }

  /** A menu that was opened before its code has arrived is shown then. */
  async #fetchControls(): Promise<void> {
    if (controls !== undefined) return;
    await fetchControls();
    if (controls !== undefined) this.requestUpdate('menu', undefined);
  }

  /**
   * Keeps an overlay inside the picture. Sets styles through CSSOM, because strict policies forbid style attributes.
   */
  #place(overlay: HTMLElement, x: number, y: number): void {
    const { clientWidth, clientHeight } = this;
    const left = Math.max(4, Math.min(x * this.#zoom, clientWidth - overlay.offsetWidth - 4));
    const top = Math.max(4, Math.min(y * this.#zoom, clientHeight - overlay.offsetHeight - 4));
    overlay.style.transform = `translate(${left.toFixed(0)}px, ${top.toFixed(0)}px)`;
  }

  #closeMenu(): void {
    const { menu } = this;
    this.menu = undefined;
    if (menu !== undefined && 'server' in menu) this.#focus(menu.server);
    if (menu !== undefined && 'client' in menu) this.#focus(-menu.client);
    if (menu !== undefined && 'link' in menu) this.#focusLink(menu.link);
  }

  #click(event: PointerEvent): void {
    const target = this.#targetAt(event, this.#hand.finger);
    const at = this.#at(event);
    if (target !== undefined) return this.#open(menuOf(target, at), at, 1 < event.detail);
    if (this.menu === undefined) signal(this, 'lab-select', { selection: undefined });
    this.menu = undefined;
  }

  /** The thing under the pointer, or near a finger. */
  #targetAt(event: MouseEvent, finger: boolean): Target | undefined {
    const target = event.target as Element;
    const found = target.closest<SVGElement>('[data-server],[data-client]')?.dataset;
    if (found?.['server'] !== undefined) return { kind: 'server', id: Number(found['server']) };
    if (found?.['client'] !== undefined) return { kind: 'client', id: Number(found['client']) };
    if (finger) return nearest(this.#at(event), this.#view.messages, this.#time, this.#scene);
    const message = this.#messageOf(event);
    if (message !== undefined) return { kind: 'message', message };
    const link = target.closest<SVGElement>('[data-link]');
    return link === null ? undefined : { kind: 'link', link: linkOf(link) };
  }

  /** Opens a menu. Unless `always`, the open menu of the same server or client is closed instead. */
  #open(menu: Menu, pressed?: Point, always = false): void {
    const selection = ownerOf(menu);
    const isAgain = !('x' in menu) && !differs(selection, this.menu && ownerOf(this.menu));
    this.tip = undefined;
    this.#pressed = pressed;
    this.#scrollAtOpening = { x: scrollX, y: scrollY };
    const isItem = selection !== undefined && this.inspects.includes(selection.kind);
    if (selection !== undefined && !isItem) signal(this, 'lab-select', { selection });
    if (this.acts || isItem) this.menu = isAgain && !always ? undefined : menu;
  }

  #at(event: MouseEvent): Point {
    // The menu key has no position, so use that of the focused element.
    const keyed = event.clientX === 0 && event.clientY === 0 ? (event.target as Element) : undefined;
    const box = this.getBoundingClientRect();
    const of = keyed?.getBoundingClientRect();
    const [x, y] =
      of === undefined ? [event.clientX, event.clientY] : [of.x + of.width / 2, of.y + of.height / 2];
    return { x: (x - box.left) / this.#zoom, y: (y - box.top) / this.#zoom };
  }

  /** Messages on the canvas have no elements, so look them up by position. */
  #messageOf(event: MouseEvent): MessageInFlight | undefined {
    const { messages } = this.#view;
    if (this.#moving) {
      const drawn = this.flows === undefined ? messages : messages.filter((each) => each.held);
      return messageUnder(this.#at(event), drawn, this.#time, this.#scene);
    }
    const drawn = (event.target as Element).closest<SVGElement>('[data-message]');
    const id = Number(drawn?.dataset['message'] ?? 'NaN');
    return messages.find((message) => message.id === id);
  }

  #pointed(event: PointerEvent): void {
    this.#hand.move(event);
    if (this.#moving && event.pointerType !== 'touch') this.#hover(event);
  }

  #hover(event: PointerEvent): void {
    const isOther = (event.target as Element).closest('[data-server],[data-client]') !== null;
    const message = isOther ? undefined : this.#messageOf(event);
    this.#over = message?.id;
    this.#picture?.classList.toggle('over', message !== undefined);
    if (message === undefined) this.tip = undefined;
    else this.tip = { message: message.id, text: message.describe?.() ?? describe(message, this.t), ...this.#at(event) };
  }

  #left(): void {
    this.tip = undefined;
    this.#over = undefined;
    this.#picture?.classList.remove('over');
  }

  /** Roving focus: servers are numbered 1, 2, …, clients -1, -2, …. */
  #keydown(event: KeyboardEvent): void {
    if (!isCommand(event)) return;
    if (this.marks !== undefined && event.key !== 'Enter' && event.key !== ' ') return;
    const link = (event.target as Element).closest<SVGElement>('[data-link]');
    if (link !== null || event.key.toLowerCase() === 'l') {
      if (this.#linkKey(event, link)) event.preventDefault();
      return;
    }
    const all = [...this.#view.servers.map((s) => s.id), ...this.#view.clients.map((c) => -c.id)];
    const at = all.indexOf(this.#focused);
    const go = (index: number): void => {
      event.preventDefault();
      this.#focus(all[(index + all.length) % all.length] ?? 1);
    };
    if (event.key === 'ArrowRight' || event.key === 'ArrowDown') go(at + 1);
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowUp') go(at - 1);
    else if (event.key === 'Home') go(0);
    else if (event.key === 'End') go(all.length - 1);
    else if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      event.stopPropagation();
      this.#open(0 < this.#focused ? { server: this.#focused, page: 'main' } : { client: -this.#focused });
    }
  }

  /** Moves the focus among the links of the current server. */
  #linkKey(event: KeyboardEvent, link: SVGElement | null): boolean {
    const own = Math.max(1, this.#focused);
    const links = [...this.renderRoot.querySelectorAll<SVGElement>('.link-hit')].filter((each) =>
      linkOf(each).includes(own),
    );
    const at = link === null ? -1 : links.indexOf(link);
    const go = (step: number): boolean => {
      links[(Math.max(at, at < 0 && step < 0 ? 0 : at) + step + links.length) % links.length]?.focus();
      return 0 < links.length;
    };
    switch (event.key) {
      case 'l':
      case 'ArrowRight':
      case 'ArrowDown':
        return go(1);
      case 'L':
      case 'ArrowLeft':
      case 'ArrowUp':
        return go(-1);
      case 'Escape':
        this.#focus(own);
        event.stopPropagation();
        return true;
      case 'Enter':
      case ' ': {
        if (link === null) return false;
        const [a, b] = linkOf(link).map((id) => this.#scene.servers[id - 1]);
        if (a === undefined || b === undefined) return false;
        event.stopPropagation();
        this.#open({ link: linkOf(link), x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
        return true;
      }
      default:
        return false;
    }
  }

  #focusLink([a, b]: readonly [number, number]): void {
    this.renderRoot.querySelector<SVGElement>(`[data-link="${a} ${b}"]`)?.focus();
  }

  /** Not on the picture itself, because Chromium would make it focusable. */
  protected override firstUpdated(): void {
    this.renderRoot.addEventListener('focusin', (event) => this.#focusin(event));
  }

  #focusin(event: Event): void {
    const target = (event.target as Element).closest<SVGElement>('[data-server],[data-client]');
    if (target === null) return;
    const { server, client } = target.dataset;
    this.#focused = server === undefined ? -Number(client) : Number(server);
    this.requestUpdate();
  }

  #focus(party: number): void {
    const name = party < 0 ? `[data-client="${-party}"]` : `[data-server="${party}"]`;
    this.renderRoot.querySelector<SVGElement>(name)?.focus();
  }
}

function linkOf(element: SVGElement): readonly [number, number] {
  const [a = 1, b = 2] = (element.dataset['link'] ?? '').split(' ').map(Number);
  return [a, b];
}

function sceneKeyOf(view: ClusterView, size: Size): string {
  const cuts = view.cuts.map((cut) => `${cut.from}-${cut.to}`).join();
  return `${size.width}×${size.height} ${view.first} ${view.servers.length} ${view.clients.length} ${cuts}`;
}

/** The same view, with what the logs say about its messages. A request is written below its client, or else on its message. */
function labelled(view: ClusterView, values: Values, scene: Scene): ClusterView {
  const hasText = ({ from }: MessageInFlight): boolean => LEGIBLE <= glyphScale(scene) && !hasCaption(-from, scene);
  const valueOf = (each: MessageInFlight): string | undefined => (hasText(each) ? carriedBy(each, view, values) : undefined) ?? each.value;
  return { ...view, messages: view.messages.map((each) => ({ ...each, value: valueOf(each), isCommitted: endsCommitted(each, values) })) };
}

customElements.define('kvraft-ring', KvraftRing);
