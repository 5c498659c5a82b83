/** Fills the panel `server` of the page, a slide or a figure, and follows a call through it. Fetched on demand. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import type { EngineReader } from '../engine/engine.ts';
import type { Inside } from '../panels/server/drawing.ts';
import { Following } from '../panels/server/following.ts';
import { kindOf, pathOf } from '../panels/server/request-path.ts';
import { readServer } from '../panels/server/server-state.ts';
import '../panels/server/server.ts';
import '../panels/server/stations.ts';
import { callAmong, serverAmong, withPath } from '../panels/server/subject.ts';
import { sayIn } from '../panels/server/texts.ts';
import { runLines } from '../player/console.ts';
import { changesOf, type Changes } from '../run/changes.ts';
import type { CallId } from '../run/command.ts';
import { isCut } from '../run/majority.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { ClusterScreen } from './cluster-screen.ts';

export class OpenServer {
  following: Following | undefined;
  /** The servers and clients that a scenario's step is about. */
  subject = (): readonly number[] => [];

  readonly #host: LitElement;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #run: SimulatedRun;
  readonly #changes: () => Changes;
  /** The server that the reader has opened, with the scenario's step at that time, and the server that is shown. */
  #chosen: { readonly id: number; readonly caption: number | undefined } | undefined;
  #shown = 1;

  constructor(host: LitElement, screen: ClusterScreen<SimulatedRun>) {
    [this.#host, this.#screen, this.#run, this.#changes] = [host, screen, screen.run, changesOf(screen.run)];
    const { adapt } = screen;
    screen.adapt = (said) => {
      this.#update();
      return this.following?.headline(said) ?? adapt(said);
    };
    screen.lists.push(
      screen.part('kvraft-server', (view) => {
        this.#update();
        const { engine } = this.#run;
        [view.inside, view.open] = [engine && this.#read(engine), this.open];
      }),
    );
  }

  readonly open = (id: number): void => {
    this.#chosen = { id, caption: this.#run.captions?.index };
    this.#run.playback.changed();
  };

  /** Goes to the first station of a call. */
  follow(call: CallId): void {
    const run = this.#run;
    if (run.engine === undefined) return;
    run.playback.pause();
    const following = (this.following = new Following(run, run.engine, call));
    const move = (way: 1 | -1) => () => this.#go(following.next(way));
    Object.assign(this.#screen.ownActions, { 'previous-caption': move(-1), 'next-caption': move(1) });
    this.#go(0);
    void this.#host.updateComplete.then(() =>
      this.#host.renderRoot.querySelector<HTMLElement>('kvraft-stations')?.focus(),
    );
  }

  stop(): void {
    const { 'previous-caption': _back, 'next-caption': _next, ...others } = this.#screen.ownActions;
    [this.following, this.#screen.ownActions] = [undefined, others];
    this.open(this.#shown);
  }

  /** The stations of the followed call, with the faults if the reader `acts`. */
  bar(acts = true): TemplateResult | undefined {
    const [{ following }, { t, playback }] = [this, this.#run];
    if (following === undefined) return undefined;
    const { stations, at, step } = following;
    const track = { kinds: stations.map(kindOf), at, step, back: following.next(-1), next: following.next(1) };
    return html`<kvraft-stations .track=${track} .go=${this.#go}>
      ${acts ? this.faults() : nothing}
      <button class="plain" data-testid="play-on" @click=${() => playback.play()}>${sayIn(t)('play')}</button>
    </kvraft-stations>`;
  }

  /** The buttons that act on the open server. */
  faults(): unknown {
    const [run, id, reply] = [this.#run, this.#shown, this.following?.reply];
    const [{ view }, say] = [run, sayIn(run.t)];
    const [server, client] = [view.servers[id - 1], view.clients[(this.following?.call.client ?? 0) - 1]];
    const button = (
      name: 'crash' | 'restart' | 'isolate' | 'heal' | 'drop' | 'retry' | 'compact',
      line: string,
      isPossible = true,
    ): TemplateResult => {
      const isOffered = isPossible && run.allows(line);
      return html`<button class="fault" data-testid="fault-${name}" aria-disabled=${!isOffered} title=${name === 'drop' ? say('drop.hint') : nothing}
        @click=${({ detail }: MouseEvent) => isOffered && detail < 2 && this.#act(line)}>${say(name, { s: `S${id}` })}</button>`;
    };
    const isDivided = view.servers.some((other) => isCut(view, id, other.id));
    return [
      server?.status === 'crashed' ? button('restart', `restart ${id}`) : button('crash', `crash ${id}`),
      isDivided ? button('heal', 'heal') : button('isolate', `isolate ${id}`, 1 < view.servers.length),
      this.following
        ? [
            button('drop', `drop m${reply}`, reply !== undefined),
            button(
              'retry',
              `c${client?.id} again @${id}`,
              client?.waiting === true && client.number === this.following.call.number,
            ),
          ]
        : button('compact', `compact ${id}`, server?.status === 'up'),
    ];
  }

  #act(line: string): void {
    const { playback, view } = this.#run;
    void runLines(this.#run, [line]);
    // The headline then gives the fault's reason, as after a step.
    playback.hasStepped = !playback.playing && view.eventCount < this.#run.view.eventCount;
  }

  readonly #go = (at: number | undefined): void => {
    if (at === undefined) return;
    this.following?.go(at);
    this.#chosen = undefined;
    // This move is no reason to look for the stations again.
    this.#changes();
    this.#run.playback.changed();
  };

  #update(): void {
    const { following } = this;
    const { engine, playback } = this.#run;
    const { run, action, jump, events } = this.#changes();
    if (following !== undefined && (following.engine !== engine || playback.playing)) this.stop();
    else if (following !== undefined && (action || events)) {
      following.update(action || jump);
      this.#host.requestUpdate();
    }
    if (run && following !== undefined) this.#chosen = undefined;
  }

  #read(engine: EngineReader): Inside {
    const [{ following }, { view, captions, ownCall, playback }, subject] = [this, this.#run, this.subject()];
    const chosen = this.#chosen?.caption === captions?.index || !captions?.isChosen ? this.#chosen?.id : undefined;
    const id = serverAmong([chosen, following?.server, ...subject], view) ?? Math.min(this.#shown, view.servers.length);
    if (id !== this.#shown) this.#host.requestUpdate();
    this.#shown = id;

    if (following === undefined) {
      const call = callAmong(subject, engine, view, ownCall?.client);
      const isAtStep = !playback.playing && captions?.list[captions.index]?.tick === view.now;
      return isAtStep ? withPath(engine, view, id, call) : { server: readServer(engine, id), view, call };
    }
    const call = engine.operation(following.call.client, following.call.number);
    const path = call && pathOf(call, following.passed, id, following.current !== undefined);
    return { server: following.stateOf(readServer(engine, id, path?.index)), view, call, path, isNumbered: true };
  }
}
