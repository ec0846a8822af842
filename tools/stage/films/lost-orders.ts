import type { Page } from '@playwright/test';
import { Home } from '../../../e2e/home';
import type { Film, Frame } from './film';

const FIRST_FRAME_MS = 2000;
const LAST_FRAME_MS = 4000;
const FRAME_MS = 300;
/** Simulated time between two frames. */
const STEP_MS = 500;
const MARGIN = 16;

/** The home page's experiment: one cut makes the copies differ without fencing, and loses no order with it. */
export const lostOrders: Film = { open: 'home', viewport: { width: 1200, height: 768 }, shoot };

async function shoot(page: Page): Promise<Frame[]> {
  const { experiment, time } = new Home(page);
  await page.waitForLoadState('networkidle');

  const box = await experiment.boundingBox();
  if (!box) throw new Error('the experiment is not visible');

  const clip = { x: box.x - MARGIN, y: box.y - MARGIN, width: box.width + 2 * MARGIN, height: box.height + 2 * MARGIN };
  const frameAt = async (position: number, ms: number): Promise<Frame> => {
    await time.fill(String(position));
    await time.blur();
    return { png: await page.screenshot({ clip, animations: 'disabled' }), ms };
  };

  // Dragging time gives even frames, however long a screenshot takes.
  const from = Number(await time.inputValue());
  const to = Number(await time.getAttribute('max'));
  const frames = [await frameAt(from, FIRST_FRAME_MS)];
  for (let position = from + STEP_MS; position < to; position += STEP_MS)
    frames.push(await frameAt(position, FRAME_MS));

  return [...frames, await frameAt(to, LAST_FRAME_MS)];
}
