import { expect, overlap, still, test } from './lab.ts';

test('in the whole page, a scenario goes from caption to caption by buttons, keys and marks, and the address follows', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=figure-7&lang=en&caption=3&view=page');
  const line = page.getByTestId('story');
  const isAt = async (number: number): Promise<void> => {
    await expect(line).toHaveText(`Figure 7: repairing the logs · ${number} of 8`);
    await expect(page).toHaveURL(new RegExp(`\\?scenario=figure-7&caption=${number}&view=page&lang=en$`));
    await expect(page.locator('[data-caption].current')).toHaveText(String(number));
  };
  await isAt(3);
  await expect(page.getByTestId('headline')).toHaveText('S1 leads term 8.');
  await expect(page.locator('[data-caption]')).toHaveCount(8);
  const [time, last] = [
    await page.getByTestId('scrubber').boundingBox(),
    await page.locator('[data-caption="8"] circle').boundingBox(),
  ];
  expect(last!.x - time!.x, 'the marks use the whole line').toBeGreaterThan(0.9 * time!.width);
  await expect(page.locator('kvraft-so-far')).toContainText('S1 starts an election in term 8.');
  await page.getByTestId('next-caption').click();
  await isAt(4);
  await page.keyboard.press('PageDown');
  await isAt(5);
  await page.keyboard.press('ArrowLeft');
  await isAt(4);
  await expect(page.getByTestId('past')).toHaveCount(0);
  // The run has not reached this one, which shares its tick with the next.
  await page.locator('[data-caption="7"]').click();
  await isAt(7);
  await page.keyboard.press('PageDown');
  await isAt(8);
  await page.keyboard.press('PageUp');
  await isAt(7);
  expect(await lab.ask((app) => app.playing)).toBe(false);

  await lab.ask((app) => app.run('crash 1'));
  await expect(page.getByTestId('told')).toHaveCount(0);
  await expect(page.locator('[data-caption]')).toHaveCount(0);
  await expect(page).not.toHaveURL(/caption/);
  await line.click();
  await expect(page.locator('#learn')).toContainText('Fig. 7, §5.3');
  await page.getByTestId('story-restart').click();
  await expect(line).toContainText('1 of 8');
});

test('a caption that the scenario does not have is reported @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-7&lang=en&caption=9');
  await expect(page.getByText(/caption=9/)).toBeVisible();
});

test('no word of the time line is under its handle @details', async ({ lab, page }) => {
  await still(lab);
  const word = page.getByTestId('mark-word').first();
  const box = (await word.boundingBox())!;
  const line = (await page.getByTestId('scrubber').boundingBox())!;
  await page.mouse.click(box.x + box.width / 2, line.y + line.height / 2);
  await expect.poll(() => lab.ask((app) => app.time)).toBeLessThan(800);
  expect(overlap(box, (await page.locator('.thumb circle').boundingBox())!)).toBe(false);
});
