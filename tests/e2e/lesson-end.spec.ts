/** One whole lesson, for CI. lessons.spec.ts, among the details, plays all of them. */
import { expect, test } from './lab.ts';

// With reduced motion, each event is shown at its end.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a lesson plays to its end, and leads to the next', async ({ lab, page }) => {
  await lab.open('?lesson=elections&lang=en');
  const forward = page.getByTestId('lesson-show').or(page.getByTestId('lesson-go')).first();
  const next = page.getByTestId('lesson-next');
  do {
    await forward.click();
    await expect(forward.or(next)).toBeVisible();
    await expect(page.getByTestId('strayed')).toBeHidden();
  } while (await next.isHidden());
  await next.click();
  await expect(page).toHaveURL(/lesson=leader-dies/);
});
