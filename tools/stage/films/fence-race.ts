import type { Page } from '@playwright/test';
import { Student } from '../../../e2e/student';
import type { Film, Frame } from './film';

const FIRST_FRAME_MS = 1500;
const LAST_FRAME_MS = 2500;
const FRAME_MS = 100;
/** The slider's end may lie this far beyond the present. */
const ROUNDING_MS = 1000;
/** The window while the topology fills it. */
const FULL_STAGE = { width: 980, height: 520 };

/** The link between two nodes is cut, and each tries to fence the other. Only the topology is shown. */
export const fenceRace: Film = { open: 'cluster=pair', viewport: { width: 1366, height: 768 }, shoot };

async function shoot(page: Page): Promise<Frame[]> {
  await page.locator('.topology-head.tone-good').waitFor();
  // Otherwise the time controls would appear during the film, and resize its frame.
  await new Student(page).showTime();
  await page.keyboard.press('Alt+m');
  await page.setViewportSize(FULL_STAGE);
  const panel = page.locator('.topology-panel');
  const pause = page.getByRole('button', { name: /^(Pause|일시 ?정지)/ }).first();
  await pause.click();
  await page.locator('.scrubber-steps').waitFor();
  const clip = (await panel.boundingBox()) ?? undefined;
  const frames = [{ png: await page.screenshot({ clip }), ms: FIRST_FRAME_MS }];

  await pause.click();
  await panel.locator('.link-handle').click();
  await page.mouse.move(0, 0);
  await panel.locator('.shot.is-abandoned').waitFor({ state: 'attached' });
  await panel.locator('.shot.is-done').waitFor({ state: 'attached' });
  await page.waitForTimeout(2 * ROUNDING_MS);
  await pause.click();

  // Stepping through the past gives even frames, however long a screenshot takes.
  const slider = page.locator('.scrubber input');
  const from = Number(await slider.getAttribute('min'));
  const to = Number(await slider.getAttribute('max')) - ROUNDING_MS;
  for (let time = from; time < to; time += FRAME_MS) {
    await slider.fill(String(time));
    await slider.and(page.locator(`[value="${time}"]`)).waitFor();
    const png = await page.screenshot({ clip, animations: 'disabled' });
    frames.push({ png, ms: time + FRAME_MS < to ? FRAME_MS : LAST_FRAME_MS });
  }
  return frames;
}
