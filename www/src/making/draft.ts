/** The figure that is being edited. It is an ordinary scenario file, which the page plays again after each change. No DOM. */
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { showMoment } from '../simulation/shared-run.ts';
import { stageOf, type Show, type StepPanel } from '../slides/step-picture.ts';
import { newId, OpenPiece, type Standing } from '../storage/keeper.ts';
import { figures, keptFigures, type Figure } from './kept-figures.ts';
import { actionsIn } from './own-actions.ts';
import { slidesOf, withInsertions, withStep, type FileStep, type ScenarioFile } from './scenario-file.ts';

/** Each change throws a `LabError` if the core refuses the new file, and then nothing has changed. */
export class Draft {
  readonly run: SimulatedRun;
  /** The figure in the browser, and its text when this tab last wrote or opened it. */
  #kept: { readonly piece: OpenPiece<Figure>; text: string | undefined } | undefined;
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

  get standing(): Standing {
    return this.#kept?.piece.standing ?? 'new';
  }

  /** Stores the draft if it has changed. Settings change it too, and the browser's Back may bring another one. */
  keep(): void {
    const { draft: text, origin, open } = this.run;
    if (text === undefined || origin.kind !== 'file') return;
    if (this.#kept === undefined || this.#kept.piece.id !== origin.draftId) {
      this.#kept = { piece: new OpenPiece(figures, origin.draftId, { text }), text };
      this.#earlier = [];
    }
    const { piece } = this.#kept;
    if (text !== this.#kept.text) piece.write({ text });
    this.#kept.text = text;
    open.markDraft({ draftId: piece.id });
  }

  /** Makes the present run a draft again, where only its URL was kept. The kept file has the logs as they were typed. */
  resume(): void {
    const { origin, open } = this.run;
    const isSame = ({ text }: Figure): boolean => {
      try {
        return origin.kind === 'file' && open.core.linkOf(text) === origin.link;
      } catch {
        // The core refuses that figure.
        return false;
      }
    };
    const kept = keptFigures().find(isSame);
    open.markDraft({ isDraft: true, ...(kept && { draftId: kept.id, json: kept.text }) });
  }

  /** The reader has saved the draft as a file. */
  wasSaved(): void {
    this.#kept?.piece.allowLeaving();
  }

  /** Begins with a file. */
  open(json: string, field?: string): void {
    this.#play(json, field);
    this.#show(0);
  }

  /** Begins with the present run, at its present moment. */
  takeRun(title: string): void {
    const { run } = this;
    const [{ origin, touched, engine }, slide, { now }] = [run, run.captions.index, run.view];
    if (engine === undefined) return;
    let json = origin.kind === 'file' ? origin.json : engine.export();
    // An export would lack the scenario's later steps.
    if (origin.kind === 'file' && touched)
      json = JSON.stringify(withInsertions(JSON.parse(engine.script() ?? json) as ScenarioFile, actionsIn(this.run)));
    this.#play(run.title ? json : JSON.stringify({ ...(JSON.parse(json) as ScenarioFile), title }));
    if (!run.captions.go(slide)) void showMoment(run, now);
  }

  /** Plays a changed file at the same slide or moment. Undo brings back actions that have no slide yet. */
  change(file: ScenarioFile, field?: string): void {
    const { run } = this;
    const [isSlide, slide, { now }] = [this.shown !== undefined, run.captions.index, run.view];
    this.#play(JSON.stringify(file), field);
    if (isSlide || now === 0) this.#show(slide);
    else void showMoment(run, now);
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
    this.run.travel.moved((moving) => moving.seek(at));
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
    this.run.open.draft(json, this.#kept?.piece.id);
    this.keep();
    this.#show(slide);
  }

  /** The file with the actions that have no slide yet. */
  withActions(): ScenarioFile {
    return this.run.touched ? withInsertions(this.file, actionsIn(this.run)) : this.file;
  }

  #play(json: string, field?: string): void {
    const { run } = this;
    this.keep();
    const isSameField = field !== undefined && field === this.#field && !run.touched;
    const before = run.draft === undefined ? undefined : JSON.stringify(this.withActions());
    const known = before === undefined ? keptFigures().find(({ text }) => text === json) : this.#kept?.piece;
    const id = known?.id ?? newId();
    run.open.draft(json, id);
    run.playback.pause();
    if (before === undefined) {
      this.#kept = { piece: new OpenPiece(figures, id), text: known && json };
      this.#earlier = [];
    } else if (before !== json && !isSameField) this.#earlier.push(before);
    this.#field = field;
    this.keep();
  }

  #show(slide: number): void {
    const [{ run, file }, { captions }] = [this, this.run];
    // The captions of a long run are known only as far as it has been played.
    if (captions.list.length <= slide)
      run.travel.moved((engine) => engine.seek(file.steps?.[slidesOf(file)[slide] ?? -1]?.at ?? 0));
    captions.isPresented = true;
    captions.go(Math.max(0, Math.min(slide, captions.list.length - 1)));
    run.playback.changed();
  }

  /** A slide shows the end of its tick. An action waits for the next tick, so that the slide stays as it is. */
  #leaveCaption(): void {
    const { run } = this;
    const now = run.engine?.now() ?? 0;
    if (run.captions.isChosen || run.engine?.told().at(-1)?.tick === now)
      run.travel.moved((engine) => engine.seek(now + 1));
  }
}
