/*
 * `node tools/run.mjs tools/stage/animation.ts URL`: films a fence race in the page that is served at URL, and
 * writes the animated PNGs that the READMEs link to.
 */
import { writeFileSync } from 'node:fs';
import { chromium, type Page } from '@playwright/test';
import UPNG from 'upng-js';
import { Student } from '../../e2e/student';
import { findChromium } from '../browsers.mjs';

const FILES = { en: 'docs/fence-race.png', ko: 'docs/fence-race.ko.png' };
const FIRST_FRAME_MS = 1500;
const LAST_FRAME_MS = 2500;
const FRAME_MS = 100;
/** A development server compiles the page on its first visit. */
const LOAD_MS_MAX = 180_000;
/** The slider's end may lie this far beyond the present. */
const ROUNDING_MS = 1000;
const COLOURS = 256;

async function film(page: Page) {
  await page.locator('.topology-head.tone-good').waitFor();
  // Otherwise the time controls would appear during the film, and resize its frame.
  await new Student(page).showTime();
  const panel = page.locator('.topology-panel');
  const clip = (await panel.boundingBox()) ?? undefined;
  const frames = [await page.screenshot({ clip })];
  await panel.locator('.link-handle').click();
  await page.mouse.move(0, 0);
  await panel.locator('.shot.is-abandoned').waitFor({ state: 'attached' });
  await panel.locator('.shot.is-done').waitFor({ state: 'attached' });
  await page.waitForTimeout(2 * ROUNDING_MS);
  await page
    .getByRole('button', { name: /^(Pause|일시 ?정지)/ })
    .first()
    .click();
  // Stepping through the past gives even frames, however long a screenshot takes.
  const slider = page.locator('.scrubber input');
  const [from, to] = [Number(await slider.getAttribute('min')), Number(await slider.getAttribute('max'))];
  for (let time = from; time < to - ROUNDING_MS; time += FRAME_MS) {
    await slider.fill(String(time));
    await slider.and(page.locator(`[value="${time}"]`)).waitFor();
    frames.push(await page.screenshot({ clip, animations: 'disabled' }));
  }
  return frames;
}

const [url] = process.argv.slice(2);
if (url === undefined) throw new Error('Usage: animation.ts URL');

const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox', '--disable-lcd-text'] });
try {
  for (const [locale, file] of Object.entries(FILES)) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale, colorScheme: 'dark' });
    page.setDefaultTimeout(LOAD_MS_MAX);
    // The READMEs are wide, as is this layout's picture.
    const settings = { state: { preset: 'stage' }, version: 1 };
    await page.addInitScript((text) => localStorage.setItem('quorate.settings', text), JSON.stringify(settings));
    await page.goto(`${url}#cluster=pair`);
    const frames = await film(page);
    await page.close();
    const images = frames.map((png) => UPNG.decode(new Uint8Array(png).buffer));
    const { width = 0, height = 0 } = images[0] ?? {};
    const delays = frames
      .map(() => FRAME_MS)
      .with(0, FIRST_FRAME_MS)
      .with(-1, LAST_FRAME_MS);
    const pixels = images.flatMap((image) => UPNG.toRGBA8(image));
    writeFileSync(file, new Uint8Array(UPNG.encode(pixels, width, height, COLOURS, delays)));
    console.log(`${file}: ${frames.length} frames`);
  }
} finally {
  await browser.close();
}
