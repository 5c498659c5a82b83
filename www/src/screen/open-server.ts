/** Opens a row of the page, a slide or a figure, and follows a call through the rows. Fetched on demand. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';

import type { EngineReader } from '../engine/engine.ts';
import type { ClientNode } from '../engine/frame.ts';
import { errorText } from '../i18n/translate.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import { Following } from '../panels/server/following.ts';
import { drawnInside } from '../panels/server/drawn-inside.ts';
import { exchangeAfter, exchangeNow } from '../panels/server/exchange.ts';
import type { Clerk, Inside } from '../panels/server/inside.ts';
import { pathOf, type RequestPath } from '../panels/server/request-path.ts';
import { readServer } from '../panels/server/server-state.ts';
import { callAmong, serverAmong, withPath, type StepSubject } from '../panels/server/subject.ts';
import { sayIn } from '../panels/server/texts.ts';
import '../panels/server/what-if-menu.ts';
import type { Choice } from '../panels/server/what-if-menu.ts';
import { awaitLeader, outcomesFor, WhatIf, type Outcome } from '../panels/server/what-if.ts';
import { runLine } from '../player/console.ts';
import { repair, requestLine } from '../player/steps.ts';
import { changesOf, type Changes } from '../run/changes.ts';
import type { CallId } from '../run/command.ts';
import type { FollowPlace } from '../simulation/follow-place.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import '../slides/stepper.ts';
import type { StepActions, Steps } from '../slides/stepper.ts';
import type { ClusterScreen } from './cluster-screen.ts';

/** The most Clerks beside the rows of a slide, unless more of them have a label. */
const CLERKS_MAX = 3;
/** The entries of a retry keep their columns only if they are at most this far apart. */
const APART_MAX = 2;

const NO_SUBJECT: StepSubject = { all: [], labelled: [] };

export class OpenServer {
  subject = (): StepSubject => NO_SUBJECT;

  readonly #host: LitElement;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #run: SimulatedRun;
  readonly #changes: () => Changes;
  #whatIf: WhatIf | undefined;
  /** What the headline adds after an outcome, until the next move. */
  #remark: 'what-if.failed' | 'what-if.leases' | undefined;
  /** The row that the reader has opened, or none if closed. It holds for the scenario's step at that time. */
  #chosen: { readonly id: number | undefined; readonly caption: number } | undefined;
  #shown = 1;
  /** The console's last line at the latest move. */
  #answered: unknown;

  constructor(host: LitElement, screen: ClusterScreen<SimulatedRun>) {
    this.#host = host;
    this.#screen = screen;
    this.#run = screen.run;
    this.#changes = changesOf(screen.run);
    const { adapt } = screen;
    screen.adapt = (said) => {
      this.#update();
      const own = this.following?.headline(said);
      const answer = this.#run.transcript.entries.at(-1);
      // The console, which reports a refused command elsewhere, is not on this screen.
      if (own !== undefined && answer?.kind === 'error' && answer !== this.#answered)
        return { ...own, more: errorText(answer.error, this.#run.t.language).replaceAll('`', '') };
      if (own === undefined || this.#remark === undefined) return own ?? adapt(said);
      return { ...own, more: `${sayIn(this.#run.t)(this.#remark)} ${own.more}` };
    };
    screen.amendRows = (rows) => this.#read(rows);
  }

  get following(): Following | undefined {
    return this.#whatIf?.following;
  }

  get place(): FollowPlace | undefined {
    const { following } = this;
    return (
      following && { ...following.call, station: following.current?.tick === this.#run.now ? following.at + 1 : 0 }
    );
  }

  /** Opens a row. Without `id` it closes the open one. */
  readonly open = (id: number | undefined): void => {
    // An earlier change of the run must not close this row.
    this.#update();
    this.#chosen = { id, caption: this.#run.captions.index };
    this.#screen.refill();
  };

  /** Goes to a station of a call; they count from 1, and 0 stays at the present moment. Returns false if the run has no such call. */
  follow(call: CallId, station = 1): boolean {
    const run = this.#run;
    if (run.engine === undefined) return false;
    const following = new Following(run, run.engine, call);
    if (!following.exists) return false;
    run.playback.pause();
    this.#whatIf = new WhatIf(run, following);
    if (station === 0) following.update(false);
    else following.go(Math.max(0, Math.min(station, following.stops.length) - 1));
    this.#moved();
    return true;
  }

  /** Sends a Put straight to the leader, so that its way is the plain one. */
  followNewWrite(): boolean {
    const run = this.#run;
    run.playback.pause();
    awaitLeader(run);
    const { view } = run;
    const client = view.clients.find(({ waiting }) => !waiting)?.id ?? 1;
    const leader = serverAmong([], view);
    void runLine(run, requestLine(view, client, { verb: 'put', key: run.key ?? 'x', value: 'hello' }, leader));
    return run.ownCall !== undefined && this.follow(run.ownCall);
  }

  focus(): void {
    void this.#host.updateComplete.then(() => this.#screen.find('kvraft-stepper')?.focus());
  }

  stop(): void {
    this.#whatIf = this.#chosen = undefined;
    this.#screen.refill();
  }

  /** The title of the screen while a call is followed. */
  get title(): string | undefined {
    return this.following && sayIn(this.#run.t)('followed', this.following.call);
  }

  /** The stations of the followed call, with "What if?" if the reader `acts`. `experiment` ends following. */
  stepper(acts: boolean, experiment: () => void): TemplateResult | undefined {
    const { following } = this;
    if (following === undefined) return undefined;
    const say = sayIn(this.#run.t);
    const steps: Steps = {
      count: following.stops.length,
      at: following.at,
      labels: following.stops.map(({ kind }) => say(`station.${kind}`)),
      ways: { back: following.next(-1) !== undefined, next: following.next(1) !== undefined },
    };
    const act: StepActions = { go: this.#go, move: (way) => this.#go(this.following?.next(way)), experiment };
    const choices = acts && this.#run.rules === undefined ? this.#choices(following) : [];
    return html`<kvraft-stepper .steps=${steps} .act=${act}>
      ${choices.length === 0 ? nothing : html`<kvraft-what-if .choices=${choices}></kvraft-what-if>`}
    </kvraft-stepper>`;
  }

  #choices({ call, server, isWithinStep, engine }: Following): readonly (readonly Choice[])[] {
    const run = this.#run;
    const say = sayIn(run.t);
    const request = engine.operation(call.client, call.number)?.request;
    const outcomes = (request ? outcomesFor(request, run.view) : []).map((outcome): Choice => {
      return {
        id: outcome,
        text: say(`what-if.${outcome}`, { c: `C${call.client}` }),
        choose: () => this.#play(outcome),
      };
    });
    const action = (id: string, text: string, act: (whatIf: WhatIf) => void): Choice => ({
      id,
      text,
      choose: () => this.#act(act),
    });
    const here: Choice[] = [];
    if (run.view.servers[(server ?? 0) - 1]?.status === 'up')
      here.push(
        action('crash', say('what-if.crash', { s: `S${server}` }), (whatIf) => whatIf.actHere([`crash ${server}`])),
      );
    if (repair(run.view) !== undefined)
      here.push(action('repair', say('what-if.repair'), (whatIf) => whatIf.repairHere()));
    const isRead = ({ id }: Choice): boolean => id.startsWith('read-');
    const groups = [isWithinStep ? [] : here, outcomes.filter((each) => !isRead(each)), outcomes.filter(isRead)];
    return groups.filter(({ length }) => 0 < length);
  }

  #play(outcome: Outcome): void {
    const whatIf = this.#whatIf;
    if (whatIf === undefined) return;
    const hasOccurred = whatIf.play(outcome);
    this.#moved();
    if (!hasOccurred) this.#remark = 'what-if.failed';
    else if (whatIf.hasSwitchedLeasesOn) this.#remark = 'what-if.leases';
    this.focus();
  }

  #act(act: (whatIf: WhatIf) => void): void {
    if (this.#whatIf !== undefined) act(this.#whatIf);
    this.#moved();
    this.focus();
  }

  readonly #go = (at: number | undefined): void => {
    if (at === undefined) return;
    this.following?.go(at);
    this.#moved();
  };

  #moved(): void {
    this.#chosen = this.#remark = undefined;
    this.#answered = this.#run.transcript.entries.at(-1);
    // This move is no reason to look for the stations again.
    this.#changes();
    this.#screen.refill();
  }

  #update(): void {
    const { following } = this;
    const { engine, playback } = this.#run;
    const { run, action, jump, events } = this.#changes();
    if (run) this.#chosen = undefined;
    if (following === undefined) return;
    if (following.engine !== engine || playback.playing) this.stop();
    else if (action || events) {
      following.update(action || jump);
      // Undo may have removed the call.
      if (!following.exists) this.stop();
      this.#remark = undefined;
      this.#host.requestUpdate();
    }
  }

  #read(rows: KvraftLogs): Partial<KvraftLogs> {
    this.#update();
    const { following } = this;
    const { engine, values } = this.#run;
    if (engine === undefined) return {};
    if (following === undefined) {
      const inside = this.#ofStep(rows, engine);
      return { inside: inside && drawnInside(inside) };
    }
    const servers = values.servers.map((server) => following.stateOf({ ...server, saved: undefined }));
    const key = engine.operation(following.call.client, following.call.number)?.request?.key;
    return { inside: drawnInside(this.#ofCall(following, engine)), read: following.logs, stores: { servers }, key };
  }

  /** The row that the reader has chosen, or else the usual one. */
  #openRow(usual: number | undefined): number | undefined {
    const { captions, view } = this.#run;
    const holds = this.#chosen !== undefined && (this.#chosen.caption === captions.index || !captions.isChosen);
    const id = holds ? this.#chosen?.id : usual;
    return id !== undefined && id <= view.servers.length ? id : undefined;
  }

  #ofStep({ parts, hasRing }: KvraftLogs, engine: EngineReader): Inside | undefined {
    const { view, captions, ownCall, playback } = this.#run;
    const isAlwaysOpen = parts.includes('server');
    const { all: subject, labelled, isAboutSessions = false } = isAlwaysOpen ? this.subject() : NO_SUBJECT;
    // Without a leader, the row of the last one stays open.
    this.#shown = serverAmong(subject, view) ?? Math.min(this.#shown, view.servers.length);
    const id = this.#openRow(isAlwaysOpen ? this.#shown : undefined);
    const call = callAmong(subject, engine, view, ownCall?.client);
    const isAtStep = isAlwaysOpen && !playback.playing && captions.list[captions.index]?.tick === view.now;
    let inside: Inside | undefined;
    if (id !== undefined)
      inside = isAtStep ? withPath(engine, view, id, call) : { server: readServer(engine, id), call };
    inside &&= { ...inside, isAboutSessions };
    if (!isAlwaysOpen || hasRing || view.clients.length === 0) return inside;
    const clerks = this.#clientsOf({ all: subject, labelled }, call?.client).map((each) =>
      this.#clerk(each, inside?.path, engine),
    );
    return { server: undefined, ...inside, clerks };
  }

  #clientsOf(subject: StepSubject, own: number | undefined): readonly ClientNode[] {
    const { clients } = this.#run.view;
    const ids = new Set([...subject.all.filter((party) => party < 0).map((party) => -party), own ?? 1]);
    const named = clients.filter(({ id }) => ids.has(id));
    const labelled = named.filter(({ id }) => subject.labelled.includes(-id));
    const room = Math.max(0, CLERKS_MAX - labelled.length);
    const others = named.filter((client) => !labelled.includes(client)).slice(0, room);
    return [...labelled, ...others].sort((a, b) => a.id - b.id);
  }

  /** Only the call of the `path` has stations. Finding them for each Clerk would take too long for a frame. */
  #clerk({ id: client, target, number }: ClientNode, path: RequestPath | undefined, engine: EngineReader): Clerk {
    const { view, values } = this.#run;
    const server = Math.max(1, target);
    const call = engine.operation(client, number);
    if (path?.call.client === client && 0 < path.stations.length) {
      return { client, server, call, exchange: exchangeAfter(path.stations, server, view.messages) };
    }
    const { waiting = [], reads = [] } = values.servers[server - 1] ?? {};
    const holds = [...waiting, ...reads].some((each) => each.client === client && each.number === number);
    return { client, server, call, exchange: call && exchangeNow(call, server, holds, view.messages) };
  }

  #ofCall(following: Following, engine: EngineReader): Inside {
    const {
      call: { client, number },
      current,
      passed,
      whereabouts: entry,
      entries,
      server: asked = 1,
    } = following;
    const call = engine.operation(client, number);
    const id = this.#openRow(asked);
    const near = entry ?? entries[0] ?? { index: Math.max(1, this.#run.view.servers[asked - 1]?.lastIndex ?? 1) };
    const indexes = [
      near.index,
      ...entries.map(({ index }) => index).filter((index) => Math.abs(index - near.index) <= APART_MAX),
    ];
    // An entry of an earlier term is confirmed and committed together with the new leader's no-op.
    const spoken = following.stops
      .flatMap(({ kind, facts }) => (kind === 'confirmed' || kind === 'commit' ? (facts['index'] ?? []) : []))
      .filter((index) => index <= near.index + APART_MAX);
    const isAtServer = current !== undefined && 0 < current.party && current.kind !== 'followers';
    return {
      server: id === undefined ? undefined : following.stateOf(readServer(engine, id)),
      call,
      entry,
      path: call && pathOf(call, passed, id ?? asked, current !== undefined && current.kind !== 'followers'),
      clerks: [{ client, call, ...following.clerk }],
      followed: [...new Set(indexes)].sort((a, b) => a - b),
      through: Math.max(...indexes, ...spoken),
      current: isAtServer ? (current.kind === 'confirmed' ? current.peer : current.party) : undefined,
    };
  }
}
