/** The live screen, as a person uses it. */
import { readFileSync } from 'node:fs';

import { expect, type Locator, type Page } from '@playwright/test';

import type { KvraftLive } from '../../www/src/own-raft/live/screen.ts';
import { DRAWN, frames } from './frames.ts';

/** A whole Raft as a node. */
export const NODE = readFileSync(new URL('../programs/raft.mjs', import.meta.url), 'utf8');
/** A module starts slowly on a busy machine. */
const PATIENT = { timeout: 120_000 };

export class LivePage {
  readonly page: Page;
  readonly screen: Locator;
  readonly headline: Locator;
  readonly subline: Locator;
  readonly output: Locator;

  constructor(page: Page) {
    this.page = page;
    this.screen = page.locator('kvraft-live');
    this.headline = this.screen.getByTestId('headline');
    this.subline = this.screen.getByTestId('subline');
    this.output = this.screen.getByTestId('console-output');
  }

  async open(more = '', language = 'en'): Promise<void> {
    await this.page.goto(`./?lang=${language}#own-raft${more}`);
  }

  async drop(content: string | Buffer, name = 'raft.mjs'): Promise<void> {
    const file = { name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) };
    await this.page.getByTestId('own-file').setInputFiles(file);
  }

  /** A server by the number in its name. */
  server(number: number): Locator {
    return this.screen.locator(`[data-server="${number + 1}"]`);
  }

  /** Waits for one leader that is up, and returns the number in its name. */
  async leader(): Promise<number> {
    const leader = this.screen.locator('[data-role=leader][data-status=up]');
    await expect(leader).toHaveCount(1, PATIENT);
    return Number(await leader.getAttribute('data-server')) - 1;
  }

  /** Types lines into the console, and waits until the last is answered and its result is drawn. */
  async type(...lines: readonly string[]): Promise<void> {
    const input = this.screen.getByTestId('console-input');
    await expect(this.screen.getByTestId('play')).toBeEnabled(PATIENT);
    if (!(await input.isVisible())) await this.screen.locator('button[data-panel=console]').click();
    const echoes = this.screen.getByTestId('console-echo');
    const before = await echoes.count();
    await input.fill(lines.join('\n'));
    await input.press('Enter');
    await expect(echoes).toHaveCount(before + lines.length, PATIENT);
    await expect(this.output.locator('> :last-child')).not.toHaveAttribute('data-testid', 'console-echo', PATIENT);
    // The frame that draws a jump in time closes any menu that was opened before it.
    await frames(this.page, DRAWN);
  }

  async menu(item: string): Promise<void> {
    await this.page.getByTestId('live-pill').click();
    await this.page.getByTestId(`live-menu-${item}`).click();
  }

  /** The file that an item of the menu saves. */
  async saved(item: 'save' | 'trace'): Promise<string> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.menu(item)]);
    return readFileSync(await file.path(), 'utf8');
  }

  trace(): Promise<string> {
    return this.screen.evaluate((screen: KvraftLive) => screen.feed.trace().text());
  }
}

/** Leaves the live screen of a program that was just dropped for its tests or its hunt, unless those are shown. */
export async function examine(page: Page, how: 'tests' | 'hunt' = 'tests'): Promise<void> {
  const button = page.getByTestId(`live-${how}`);
  await expect(button.or(page.getByTestId('own-live')).filter({ visible: true })).toBeVisible();
  if (await button.isVisible()) await button.click();
}
