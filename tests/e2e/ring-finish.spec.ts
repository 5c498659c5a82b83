/** The texts of the ring can be read: no line crosses them, and a cut value keeps its end. */
import { expect, test, type LabPage } from './lab.ts';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

async function fourthStep(lab: LabPage, scenario: string): Promise<void> {
  await lab.open(`?scenario=${scenario}&lang=en`);
  for (const step of [2, 3, 4]) {
    await lab.page.keyboard.press('ArrowRight');
    await expect(lab.page.getByText(new RegExp(`^\\s*${step} of \\d+\\s*$`)).first()).toBeVisible();
  }
}

test('no line shows through the long label of a dimmed server @details', async ({ lab, page }) => {
  await fourthStep(lab, 'quorum-loss-chain');
  const box = (await page.locator('kvraft-ring[dims] [data-server="2"] .role').boundingBox())!;
  const clip = { ...box, y: box.y + box.height * 0.3, height: box.height * 0.45 };
  const before = await page.screenshot({ clip });
  await page.locator('kvraft-ring :is(.link, [data-cut])').evaluateAll((lines) => {
    for (const line of lines) line.setAttribute('visibility', 'hidden');
  });
  expect(before.equals(await page.screenshot({ clip }))).toBe(true);
});

test('a long value in a server shows what an Append has added @details', async ({ lab, page }) => {
  await fourthStep(lab, 'leadership-transfer');
  await expect(page.locator('[data-values="1"] .stored')).toHaveText(/^\s*x.*….*5 y\s*$/);
});
