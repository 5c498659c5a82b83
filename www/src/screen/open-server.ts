/** Opens a row of the page, a slide or a figure, and follows a call through the rows. Fetched on demand. */
import { html, type LitElement, type TemplateResult } from 'lit';

import type { EngineReader } from '../engine/engine.ts';
import type { ClientNode } from '../engine/frame.ts';
import { termMarker } from '../glossary/term.ts';
import { errorText } from '../i18n/translate.ts';
import type { KvraftLogs } from '../panels/logs.ts';
import { Following } from '../panels/server/following.ts';
import { drawnInside } from '../panels/server/drawn-inside.ts';
import { clerkOf } from '../panels/server/clerks.ts';
import type { Inside } from '../panels/server/inside.ts';
import { pathOf } from '../panels/server/request-path.ts';
import { readServer } from '../panels/server/server-state.ts';
import { callAmong, serverAmong, withPath, type StepSubject } from '../panels/server/subject.ts';
import { sayIn } from '../panels/server/texts.ts';
import { followedStepper, type FollowedActions } from '../panels/server/followed-steps.ts';
import { OUTCOMES, recordOf, type Outcome } from '../panels/server/outcomes.ts';
import { causeText } from '../panels/server/station-text.ts';
import { awaitLeader, WhatIf } from '../panels/server/what-if.ts';
import { runLine } from '../player/console.ts';
import { requestLine } from '../player/steps.ts';
import { changesOf, type Changes } from '../run/changes.ts';
import type { CallId, Command } from '../run/command.ts';
import type { Headline } from '../run/headline.ts';
import type { FollowPlace, FollowWish } from '../simulation/follow-place.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import '../glossary/lab-words.ts';
import type { ClusterScreen } from './cluster-screen.ts';

/** The most Clerks beside the rows of a slide, unless more of them have a label. */
const CLERKS_MAX = 3;
/** The entries of a retry keep their columns only if they are at most this far apart. */
const APART_MAX = 2;

/** The virtual ms in which a Put usually reaches all stores. */
const WRITE_TIME = 300;

const NO_SUBJECT: StepSubject = { all: [], labelled: [] };

export class OpenServer {
  subject = (): StepSubject => NO_SUBJECT;

  readonly #host: LitElement;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #run: SimulatedRun;
  readonly #changes: () => Changes;
  #whatIf: WhatIf | undefined;
  /** What the headline adds after an outcome, until the next move. */
  #remark: 'what-if.failed' | 'what-if.leases' | 'what-if.append' | undefined;
  /** Whether an outcome is shown with all stops. */
  #showsEvery = false;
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
      const own = this.#headline(said);
      const answer = this.#run.transcript.entries.at(-1);
      // The console, which reports a refused command elsewhere, is not on this screen.
      if (own !== undefined && answer?.kind === 'error' && answer !== this.#answered)
        return { ...own, more: errorText(answer.error, this.#run.t.language).replaceAll('`', '') };
      if (own === undefined || this.#remark === undefined) return own ?? adapt(said);
      return {
        ...own,
        more: `${sayIn(this.#run.t)(this.#remark, { c: `C${this.following?.call.client}` })} ${own.more}`,
      };
    };
    screen.amendRows = (rows) => this.#read(rows);
    screen.run.station = () => this.following && this.place;
  }

  /** A call of an earlier run is no longer followed. */
  get following(): Following | undefined {
    const following = this.#whatIf?.following;
    return following?.engine === this.#run.engine ? following : undefined;
  }

  get place(): FollowPlace | undefined {
    if (this.#whatIf === undefined) return undefined;
    const { following, summary, ownNumber: own } = this.#whatIf;
    const station = following.current?.tick === this.#run.now ? following.at + 1 : 0;
    return { ...following.call, station, outcome: summary && { name: summary.outcome, first: summary.first + 1, own } };
  }

  /** Opens a row. Without `id` it closes the open one. */
  readonly open = (id: number | undefined): void => {
    // An earlier change of the run must not close this row.
    this.#update();
    this.#chosen = { id, caption: this.#run.captions.index };
    this.#screen.refill();
  };

  has(call: CallId): boolean {
    return this.#find(call) !== undefined;
  }

  #find(call: CallId): Following | undefined {
    const run = this.#run;
    run.travel.lookAhead();
    const following = run.engine && new Following(run, run.engine, call);
    return following?.exists ? following : undefined;
  }

  /** Shows the station of a record. Returns false if the run has no such call. */
  resume(wish: FollowWish): boolean {
    if (typeof wish !== 'string') return this.follow(wish, wish.station);
    const call = wish === 'read' ? this.#sendRead() : this.sendWrite(wish === 'write' ? 'put' : wish);
    return call !== undefined && this.follow(call);
  }

  /** Goes to a station of a call; they count from 1, and 0 stays at the present moment. Returns false if the run has no such call. */
  follow(call: CallId & Pick<FollowPlace, 'outcome'>, station = 1): boolean {
    const run = this.#run;
    const following = this.#find(call);
    if (following === undefined) return false;
    run.playback.pause();
    this.#whatIf = new WhatIf(run, following);
    if (station === 0) following.update(false);
    else following.go(Math.max(0, Math.min(station, following.stops.length) - 1));
    const { name, first = 0, own = call.number } = call.outcome ?? {};
    const outcome = OUTCOMES.find((each) => each === name);
    if (outcome !== undefined) this.#whatIf.resume(outcome, first - 1, own);
    this.#showsEvery = this.#whatIf.summary?.steps.includes(following.at) === false;
    this.#moved();
    return true;
  }

  /** Goes to a place that was shown before. Leaving has undone its outcome, so that may be played again. */
  returnTo(place: FollowPlace): boolean {
    const outcome = OUTCOMES.find((each) => each === place.outcome?.name);
    const isFound = this.follow(place, place.station);
    if (outcome === undefined || (isFound && this.#whatIf?.summary !== undefined)) return isFound;
    if (!this.follow({ client: place.client, number: place.outcome?.own ?? place.number })) return false;
    this.#play(outcome);
    this.#showsEvery = this.#whatIf?.summary?.steps.includes(place.station - 1) === false;
    this.#go(place.station - 1);
    return true;
  }

  /** Sends a write straight to the leader, so that its way is the plain one. Links with `follow=write` send the Put. */
  sendWrite(verb: 'put' | 'append'): CallId | undefined {
    const run = this.#run;
    return this.#send(() =>
      verb === 'put'
        ? { verb, key: run.key ?? 'x', value: 'hello' }
        : { verb, key: run.unusedKey('sky'), value: 'rain' },
    );
  }

  /** A Put comes first, so that there is a value to read. */
  #sendRead(): CallId | undefined {
    const key = this.#run.key ?? 'x';
    if (this.sendWrite('put') === undefined) return undefined;
    this.#run.travel.moved((engine) => engine.seek(engine.now() + WRITE_TIME));
    return this.#send(() => ({ verb: 'get', key }));
  }

  #send(commandNow: () => Command): CallId | undefined {
    const run = this.#run;
    run.playback.pause();
    awaitLeader(run);
    const [{ view }, command] = [run, commandNow()];
    const client = view.clients.find(({ waiting }) => !waiting)?.id ?? 1;
    const leader = serverAmong([], view);
    const sent = runLine(run, requestLine(view, client, command, leader));
    return sent !== undefined && 'kind' in sent && sent.kind === 'request'
      ? { client, number: sent.number }
      : undefined;
  }

  focus(): void {
    void this.#host.updateComplete.then(() => this.#screen.find('kvraft-stepper')?.focus());
  }

  stop(): void {
    this.#whatIf = this.#chosen = undefined;
    this.#screen.refill();
  }

  /** Stops following, in the reader's own branch. */
  leave(): void {
    this.#whatIf?.leave();
    this.stop();
  }

  /** The title of the screen while a call is followed. */
  get title(): string | undefined {
    const { following, summary } = this.#whatIf ?? {};
    const say = sayIn(this.#run.t);
    if (following === undefined || summary === undefined) return following && say('followed', following.call);
    return say('what-if.title', { outcome: say(`what-if.${summary.outcome}`, { c: `C${following.call.client}` }) });
  }

  /** The fold with the lab's names and the paper's rule for the current station. */
  labWords(isStored: boolean): TemplateResult | undefined {
    const words = this.following?.labWords();
    return (
      this.following &&
      html`<kvraft-lab-words ?stored=${isStored} .style=${words === undefined ? 'visibility:hidden' : ''}>${words}</kvraft-lab-words>`
    );
  }

  /** The stations of the followed call, with "What if?" if the reader `acts`. */
  stepper(acts: boolean, ways: Pick<FollowedActions, 'experiment' | 'learn'>): TemplateResult | undefined {
    const whatIf = this.#whatIf;
    const act = { ...ways, go: this.#go, play: this.#play, change: this.#change, toggleEvery: this.#toggleEvery };
    return whatIf && followedStepper({ run: this.#run, whatIf, acts, showsEvery: this.#showsEvery }, act);
  }

  #headline(usual: Headline): Headline | undefined {
    const { following, summary } = this.#whatIf ?? {};
    if (following === undefined) return undefined;
    const cause = following.at === summary?.first ? following.current : undefined;
    const words =
      cause && summary && causeText(summary.outcome, { ...cause, ...following.call }, this.#run.view, this.#run.t);
    return { ...(words ?? following.headline(usual)), termMarker };
  }

  readonly #play = (outcome: Outcome): void => {
    const whatIf = this.#whatIf;
    if (whatIf === undefined) return;
    const hasOccurred = whatIf.play(outcome);
    this.#showsEvery = false;
    this.#moved();
    if (!hasOccurred) this.#remark = 'what-if.failed';
    else if (whatIf.hasSwitchedLeasesOn) this.#remark = 'what-if.leases';
    else if (whatIf.ownNumber !== whatIf.following.call.number && recordOf(outcome).group === 'fault')
      this.#remark = 'what-if.append';
    this.focus();
  };

  readonly #change = (act: () => void): void => {
    act();
    this.#moved();
    if (this.following?.exists === false) this.stop();
    this.focus();
  };

  readonly #toggleEvery = (): void => {
    const steps = this.#whatIf?.summary?.steps ?? [];
    const at = this.following?.at ?? 0;
    this.#showsEvery = !this.#showsEvery;
    this.#go(this.#showsEvery ? at : (steps.filter((step) => step <= at).at(-1) ?? steps[0]));
  };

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
    this.#host.requestUpdate();
  }

  #update(): void {
    const following = this.#whatIf?.following;
    const { engine, playback } = this.#run;
    const { run, action, jump, events } = this.#changes();
    if (run) this.#chosen = undefined;
    if (following === undefined) return;
    if (following.engine !== engine || playback.playing) this.stop();
    else if (action || events) {
      following.update(action || jump);
      // The stops of the outcome may have gone.
      if ((action || jump) && this.#whatIf) this.#whatIf.summary = undefined;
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
    const { view, values, captions, ownCall, playback } = this.#run;
    const isAlwaysOpen = parts.includes('server');
    const ofStep = isAlwaysOpen || !hasRing ? this.subject() : NO_SUBJECT;
    const hasClerks = isAlwaysOpen || ofStep.hasClerks === true;
    const { all: subject, labelled, isAboutSessions = false } = hasClerks ? ofStep : NO_SUBJECT;
    // Without a leader, the row of the last one stays open.
    this.#shown = serverAmong(subject, view) ?? Math.min(this.#shown, view.servers.length);
    const id = this.#openRow(isAlwaysOpen ? this.#shown : undefined);
    const call = callAmong(subject, engine, view, ownCall?.client);
    const isAtStep = isAlwaysOpen && !playback.playing && captions.list[captions.index]?.tick === view.now;
    let inside: Inside | undefined;
    if (id !== undefined)
      inside = isAtStep ? withPath(engine, view, id, call) : { server: readServer(engine, id), call };
    inside &&= { ...inside, isAboutSessions };
    if (!hasClerks || hasRing || view.clients.length === 0) return inside;
    const clerks = this.#clientsOf({ all: subject, labelled }, call?.client).map((each) =>
      clerkOf(each, inside?.path, { engine, view, values }),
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
