import type { Locator, Page } from '@playwright/test';
import type { Film, Frame } from './film';

const FRAME_MS = 400;
const OPENING_MS = 3000;
const LOSING_MS = 6000;
const READING_MS = 2500;
const SCENE_MS_MAX = 60_000;

/** The home page's demo: one cut loses confirmed orders without fencing, and none with it. */
export const lostOrders: Film = { open: 'home', viewport: { width: 1366, height: 768 }, shoot };

/** An element's own screenshot is rounded differently, and all frames must have one size. */
const clipOf = async (demo: Locator) => (await demo.boundingBox()) ?? undefined;

async function shoot(page: Page): Promise<Frame[]> {
  const demo = page.locator('.demo');
  const cut = () => demo.locator('.demo-break').click();
  const untilResult = (run: string) => record(demo, () => demo.locator(`[data-run="${run}"]`).isVisible());
  const during = (ms: number) => record(demo, (elapsed) => elapsed >= ms);
  const still = async () => ({ png: await page.screenshot({ clip: await clipOf(demo) }), ms: READING_MS });

  await demo.locator('section[data-side]').waitFor();
  const opening = await during(OPENING_MS);

  await cut();
  const unfenced = [...(await untilResult('unfenced')), ...(await during(LOSING_MS)), await still()];

  await cut();
  const fenced = [...(await untilResult('fenced')), ...(await during(OPENING_MS)), await still()];

  return [...opening, ...unfenced, ...fenced];
}

/** Each frame is shown for as long as it took, so the film plays at the speed at which visitors see it. */
async function record(demo: Locator, isOver: (elapsed: number) => boolean | Promise<boolean>): Promise<Frame[]> {
  const page = demo.page();
  const clip = await clipOf(demo);
  const start = Date.now();
  const frames: Frame[] = [];

  while (!(await isOver(Date.now() - start))) {
    const began = Date.now();
    if (began - start > SCENE_MS_MAX) throw new Error('the demo showed no result');

    const [png] = await Promise.all([page.screenshot({ clip }), page.waitForTimeout(FRAME_MS)]);
    frames.push({ png, ms: Date.now() - began });
  }
  return frames;
}
