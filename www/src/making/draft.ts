/** The figure that is being edited. It is an ordinary scenario file, which the page plays again after each change. No DOM. */
import { scenarioOf } from '../engine/playable.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { FileOrigin } from '../simulation/origin.ts';
import { stageOf, type Show, type StepPanel } from '../slides/step-picture.ts';
import { newId, OpenPiece, type Standing } from '../storage/keeper.ts';
import { figures, keptFigures, type Figure } from './kept-figures.ts';
import { actionsIn } from './own-actions.ts';
import { slidesOf, withInsertions, withStep, type FileStep, type ScenarioFile } from './scenario-file.ts';

/** Each change throws a `LabError` if the core refuses the new file, and then nothing has changed. */
export class Draft {
  readonly run: SimulatedRun;
  /** The figure in the browser, as the run's origin names it, and the text that it was last given, also in vain. */
  #stored: { readonly piece: OpenPiece<Figure>; kept: FileOrigin['kept']; text: string | undefined } | undefined;
  /** Earlier versions, for Undo. */
  #earlier: string[] = [];
  /** The field of the latest change. Typing in one field is undone as a whole. */
  #field: string | undefined;
  #panels: readonly StepPanel[] = [];
  #parsed: { readonly json: string; readonly file: ScenarioFile } = { json: '{}', file: {} };

  constructor(run: SimulatedRun) {
    this.run = run;
    run.onaction = () => run.draft !== undefined && this.#leaveCaption();
  }

  get file(): ScenarioFile {
    const json = this.run.draft ?? '{}';
    if (json !== this.#parsed.json) this.#parsed = { json, file: JSON.parse(json) as ScenarioFile };
    const { file } = this.#parsed;
    // JavaScript rounds a large number.
    return Number(file['seed']) > Number.MAX_SAFE_INTEGER ? { ...file, seed: this.run.start.seed } : file;
  }

  /** The position of the step whose slide is shown; undefined while the author acts. */
  get shown(): number | undefined {
    const { captions } = this.run;
    return captions.isPresented ? slidesOf(this.file)[captions.index] : undefined;
  }

  /** The panels of all slides. A run with new actions has no captions, so they are remembered. */
  get panels(): readonly StepPanel[] {
    const { list } = this.run.captions;
    if (0 < list.length) this.#panels = stageOf(list, 'en').panels;
    return this.#panels.length === 0 ? ['ring', 'log'] : this.#panels;
  }

  get canUndo(): boolean {
    return 0 < this.#earlier.length;
  }

  /** `outdated`: the stored figure was changed or deleted elsewhere. `acting`: actions without a slide are not stored. */
  get standing(): Exclude<Standing, 'new'> | 'outdated' | 'acting' {
    const { id = '', standing = 'new' } = this.#stored?.piece ?? {};
    if (standing === 'refused' || standing === 'temporary') return standing;
    if (standing === 'new' || figures.get(id)?.text !== this.run.draft) return 'outdated';
    return this.run.touched ? 'acting' : standing;
  }

  /** Follows what has happened outside the editor. Settings and the seed change the draft, and Back may bring another one. */
  follow(): void {
    const replaced = this.#store();
    if (replaced === undefined) return;
    this.#earlier.push(replaced);
    this.#field = undefined;
  }

  /** Stores the draft if it has changed, and then returns its text before. */
  #store(): string | undefined {
    const { draft: text, origin, open } = this.run;
    if (text === undefined || origin.kind !== 'file') return undefined;
    const { kept } = origin;
    if (this.#stored === undefined || this.#stored.kept !== kept) {
      const known = kept?.json === undefined ? undefined : { text: kept.json };
      this.#stored = { piece: new OpenPiece(figures, kept?.id, known), kept, text: kept?.json };
      this.#earlier = [];
    }
    const stored = this.#stored;
    const before = stored.text;
    if (text === before) return undefined;
    stored.piece.write({ text });
    stored.text = text;
    stored.kept = { id: stored.piece.id, json: stored.piece.standing === 'refused' ? kept?.json : text };
    open.markDraft({ kept: stored.kept });
    return before;
  }

  /** Makes the present run a draft again, where only its URL was kept. The kept file has the logs as they were typed. */
  resume(): void {
    const { engine, open } = this.run;
    const isSame = ({ text }: Figure): boolean => {
      try {
        return open.core.linkOf(text) === engine?.scriptLink();
      } catch {
        // The core refuses that figure.
        return false;
      }
    };
    const kept = keptFigures().find(isSame);
    open.markDraft({ isDraft: true, ...(kept && { kept: { id: kept.id, json: kept.text }, json: kept.text }) });
  }

  /** The reader has saved the draft as a file. */
  wasSaved(): void {
    this.#stored?.piece.allowLeaving();
  }

  /** Begins with a file. */
  open(json: string, field?: string): void {
    // What the page has saved beside a run does not fit the figure.
    const { page, ...file } = json.includes('"page"') ? (JSON.parse(json) as ScenarioFile) : {};
    this.#play(page === undefined ? json : JSON.stringify(file), field);
    this.#show(0);
  }

  /** Begins with the present run, at its present moment. */
  takeRun(title: string): void {
    const { run } = this;
    const [{ origin, touched, engine }, slide, { now }] = [run, run.captions.index, run.view];
    if (engine === undefined) return;
    const isScripted = origin.kind === 'file' && run.story !== undefined;
    let json = isScripted ? scenarioOf(origin.json) : engine.export();
    // An export would lack the scenario's later steps.
    if (isScripted && touched)
      json = JSON.stringify(withInsertions(JSON.parse(engine.script() ?? json) as ScenarioFile, actionsIn(this.run)));
    this.#play(run.title ? json : JSON.stringify({ ...(JSON.parse(json) as ScenarioFile), title }));
    if (!run.captions.go(slide)) void run.showMoment(now);
  }

  /** Plays a changed file at the same slide or moment. Undo brings back actions that have no slide yet. */
  change(file: ScenarioFile, field?: string): void {
    const { run } = this;
    const [isSlide, slide, { now }] = [this.shown !== undefined, run.captions.index, run.view];
    this.#play(JSON.stringify(file), field);
    if (isSlide || now === 0) this.#show(slide);
    else void run.showMoment(now);
  }

  changeStep(position: number, change: FileStep, field?: string): void {
    this.change(withStep(this.file, position, change), field);
  }

  changeShow(position: number, change: Show, field?: string): void {
    this.changeStep(position, { show: { ...this.file.steps?.[position]?.show, ...change } }, field);
  }

  /** Captions the present moment, and keeps the actions that have led to it. */
  addSlide(say: string): void {
    const { engine } = this.run;
    if (engine === undefined) return;
    const [at, { shown }] = [engine.now(), this];
    this.run.travel.jumpTo(at);
    const step = { at, say, show: { panel: this.panels, wait: 0 } };
    // Later slides of this tick stay after the new one.
    const twin = this.run.captions.list[slidesOf(this.file).indexOf(shown ?? -1) + 1]?.tick === at ? shown : undefined;
    const [before, due] = twin === undefined ? engine.nextStep() : [twin + 1, undefined];
    const file = withInsertions(this.file, [...actionsIn(this.run), { step, before, due }]);
    this.#play(JSON.stringify(file));
    this.#show(slidesOf(file).indexOf(file.steps?.indexOf(step) ?? 0));
  }

  go(slide: number): void {
    if (this.run.touched) this.#play(this.run.draft ?? '');
    this.#show(slide);
  }

  undo(): void {
    const json = this.#earlier.pop();
    const slide = this.run.captions.index;
    if (json === undefined) return;
    this.#field = undefined;
    this.run.open.draft(json);
    this.#store();
    this.#show(slide);
  }

  /** The file with the actions that have no slide yet. */
  withActions(): ScenarioFile {
    return this.run.touched ? withInsertions(this.file, actionsIn(this.run)) : this.file;
  }

  #play(file: string, field?: string): void {
    const { run } = this;
    // The editor shows and changes the time of each step.
    const json = /"settled"\s*:/.test(file) ? run.open.core.normalised(file) : file;
    this.follow();
    const isSameField = field !== undefined && field === this.#field && !run.touched;
    const before = run.draft === undefined ? undefined : JSON.stringify(this.withActions());
    run.open.draft(json);
    run.playback.pause();
    if (before === undefined) {
      const known = keptFigures().find(({ text }) => text === json);
      run.open.markDraft({ kept: { id: known?.id ?? newId(), json: known?.text } });
    } else if (before !== json && !isSameField) this.#earlier.push(before);
    this.#field = field;
    this.#store();
  }

  #show(slide: number): void {
    const [{ run, file }, { captions }] = [this, this.run];
    // The captions of a long run are known only as far as it has been played.
    if (captions.list.length <= slide) run.travel.jumpTo(file.steps?.[slidesOf(file)[slide] ?? -1]?.at ?? 0);
    captions.isPresented = true;
    captions.go(Math.max(0, Math.min(slide, captions.list.length - 1)));
    run.playback.changed();
  }

  /** A slide shows the end of its tick. An action waits for the next tick, so that the slide stays as it is. */
  #leaveCaption(): void {
    const { run } = this;
    const now = run.engine?.now() ?? 0;
    if (run.captions.isChosen || run.engine?.told().at(-1)?.tick === now) run.travel.jumpTo(now + 1);
  }
}
