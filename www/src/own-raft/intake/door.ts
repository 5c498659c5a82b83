/** The room without a run: how to get a trace, and where to put it. */
import { html, nothing, type TemplateResult } from 'lit';
import { commandLine, installLink } from '../command-line.ts';
import { sayLive } from '../feed/texts.ts';
import { SAMPLES } from './samples.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { tapLink } from '../tap-link.ts';
import { HUNT_COMMAND, TEST_COMMAND } from '../trace/summary.ts';
import { linkNotice } from '../wasm/texts.ts';

export interface DoorActions {
  readonly choose: () => void;
  readonly read: (text: string) => void;
  readonly sample: (file: string) => void;
  readonly write: () => void;
}

const INSTALL = 'cargo install --locked --path core/cli';
const TAP = 'go run kvraft-tap.go';
const LOG = '003415 VOTE S3 votes for S0 in T1\n003417 VOTE S0 received vote from S3 in T1';
const STATE = '{"e":"state","s":1,"term":2,"vote":4}';

/** A log that was read, before its run is shown. */
export interface Reading {
  readonly title: string;
  readonly card: TemplateResult;
}

/** `reading` takes the places of the welcome and of the drop zone; `kept` lists the runs in this browser; `wish` asks for a program. */
export function door(reading: Reading | undefined, kept: TemplateResult | undefined, act: DoorActions, speech: Speech, wish?: string): TemplateResult {
  const { say, language } = speech;
  const linked = wish ?? linkNotice(language);
  const lead = reading === undefined ? html`<p class="muted">${say('door.lead')}</p>` : nothing;
  const sayOfLive = sayLive(speech);
  const submit = (event: Event): void => {
    event.preventDefault();
    act.read((event.currentTarget as Element).querySelector('textarea')?.value ?? '');
  };
  return html`<div class="door" data-testid="own-door">
    <div class="welcome">
      <h2 tabindex="-1">${reading?.title ?? say('door.title')}</h2>
      ${linked === undefined ? lead : html`<p><b>${linked}</b></p>`}
    </div>
    <div class="steps" data-testid="own-steps">
      <h3>${say('door.install')}</h3>
      <p class="muted">${say('door.install.note')} ${installLink(speech)}</p>
      ${commandLine(INSTALL, speech)}
      <h3>${say('door.run')}</h3>
      <p class="muted">${withCode(say('door.run.note'))}</p>
      ${commandLine(HUNT_COMMAND, speech)}
    </div>
    ${
      reading?.card ??
      html`<div class="zone">
        <div class="lanes" aria-hidden="true">${[0, 1, 2, 3, 4].map((server) => html`<i data-name="S${server}"></i>`)}</div>
        <div class="invite">
          <h3>${say('door.drop')}</h3>
          <p class="muted">${withCode(say('door.drop.note'))}</p>
          <p class="buttons">
            <button class="primary" data-testid="own-choose" @click=${act.choose}>${say('door.choose')}</button>
            <button data-testid="own-hunt-sample" @click=${() => act.sample(SAMPLES.hunt)}>${say('door.sample')}</button>
            <button data-testid="own-write" @click=${act.write}>${sayOfLive('live.door.editor')}</button>
          </p>
          <button class="link" data-testid="own-slow-sample" @click=${() => act.sample(SAMPLES.slow)}>${say('door.slow.sample')}</button>
          <p class="muted">${say('door.private')}</p>
          ${kept}
        </div>
      </div>`
    }
    <div class="others">
      <div data-testid="own-tap">
        <h3>${say('door.save')}</h3>
        <p class="muted">${say('door.save.note')} ${tapLink(say('door.save.link'))}</p>
        ${commandLine(`${TAP} -hunt`, speech)}
      </div>
      <div>
        <h3>${say('door.rare')}</h3>
        <p class="muted">${withCode(say('door.rare.note'))} <a href="./docs/${language}/hunt.html#debug-a-failed-test">${say('door.guide')}</a></p>
        ${commandLine(`${TEST_COMMAND} --test 3A`, speech)}
        <button class="link" data-testid="own-sample" @click=${() => act.sample(SAMPLES.trace)}>${say('door.rare.sample')}</button>
      </div>
      <div>
        <h3>${sayOfLive('live.door')}</h3>
        <p class="muted">${sayOfLive('live.door.note')} <a href="./docs/${language}/live.html">${sayOfLive('live.door.guide')}</a></p>
        ${commandLine(`${TAP} -wasm`, speech)}
      </div>
      <form @submit=${submit}>
        <h3><label for="log">${say('door.log')}</label></h3>
        <p class="muted">${withCode(say('door.log.note'))}</p>
        <textarea id="log" class="mono" required spellcheck="false" wrap="off" placeholder=${LOG} data-testid="own-paste"></textarea>
        <button data-testid="own-read">${say('door.read')}</button>
      </form>
      <div>
        <h3>${say('door.languages')}</h3>
        <p class="muted">${say('door.history')} <a href="./docs/${language}/histories.html#record-a-history">${say('door.history.link')}</a></p>
        <p class="muted">${say('door.languages.note')} <a href="./docs/${language}/text-logs.html#a-lock-that-traces">${say('door.examples')}</a></p>
        <p class="mono">${STATE}</p>
        <p class="muted">${say('door.node')} <a href="./docs/${language}/nodes.html">${say('door.node.link')}</a></p>
      </div>
      <div>
        <h3>${say('door.teachers')}</h3>
        <p class="muted">${say('door.teachers.note')}</p>
      </div>
    </div>
  </div>`;
}
