/*
 * `node tools/run.mjs tools/stage/animation.ts [lost-orders|fence-race]…`: films the built page in both languages, and writes
 * the animated PNGs docs/NAME.png and docs/NAME.ko.png.
 */
import { writeFileSync } from 'node:fs';
import { type Browser, chromium } from '@playwright/test';
import { preview } from 'vite';
import { findChromium, findHeadlessShell } from '../browsers.mjs';
import { fenceRace } from './films/fence-race';
import { encode, type Film, type Frame } from './films/film';
import { lostOrders } from './films/lost-orders';

const FILMS = { 'lost-orders': lostOrders, 'fence-race': fenceRace };
const SUFFIXES = { en: '', ko: '.ko' };
const STEP_MS_MAX = 60_000;

async function shoot(browser: Browser, baseURL: string | undefined, film: Film, locale: string): Promise<Frame[]> {
  const { open, viewport } = film;
  const page = await browser.newPage({ baseURL, viewport, locale, colorScheme: 'dark', serviceWorkers: 'block' });
  page.setDefaultTimeout(STEP_MS_MAX);
  await page.goto(`./#${open}`);

  const frames = await film.shoot(page);
  await page.close();
  return frames;
}

const names = process.argv.slice(2);
if (names.some((name) => !Object.hasOwn(FILMS, name)))
  throw new Error(`Usage: animation.ts [${Object.keys(FILMS).join('|')}]…`);

const port = Number(process.env.PORT ?? 0);
const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port } });
const browser = await chromium.launch({
  executablePath: findHeadlessShell() ?? findChromium(),
  args: ['--no-sandbox', '--disable-lcd-text', '--disable-gpu', '--disable-webgl'],
});
try {
  for (const [name, film] of Object.entries(FILMS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    for (const [locale, suffix] of Object.entries(SUFFIXES)) {
      const frames = await shoot(browser, server.resolvedUrls?.local[0], film, locale);
      const file = `docs/${name}${suffix}.png`;
      writeFileSync(file, encode(frames));
      console.log(`${file}: ${frames.length} frames`);
    }
  }
} finally {
  await browser.close();
  await server.close();
}
