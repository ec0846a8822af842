/*
 * `node tools/run.mjs tools/stage/frames.ts FOLDER [SCENE…]`: plays the scenes and saves the topology at each of their
 * moments as FOLDER/SCREEN/SCENE-N.png. FOLDER/SCENE.txt has the history, with the frames' places in it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { createServer } from 'vite';
import { playScene, SCENES } from '../../test/integration/scenes';
import { findChromium } from '../browsers.mjs';
import { momentsOf } from './moments';

/** The size of the topology's panel on each kind of screen. */
const SCREENS = [
  { name: 'laptop', width: 980, height: 370, language: 'en', theme: 'light' },
  { name: 'projector', width: 1380, height: 540, language: 'ko', theme: 'dark' },
  { name: 'phone', width: 390, height: 600, language: 'en', theme: 'dark' },
] as const;
/** Long enough for the fonts and the lazy components. */
const FIRST_DRAW_MS = 700;
const VIEWER = 'tools/stage/index.html';

const [folder, ...names] = process.argv.slice(2);
if (folder === undefined || names.some((name) => !Object.hasOwn(SCENES, name)))
  throw new Error(`Usage: frames.ts FOLDER [${Object.keys(SCENES).join('|')}…]`);

const server = await (
  await createServer({
    configFile: false,
    optimizeDeps: { entries: [VIEWER] },
    logLevel: 'warn',
    server: { watch: null },
  })
).listen();
const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] });
try {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  await page.goto(`${server.resolvedUrls?.local[0]}${VIEWER}`, { timeout: 0 });
  for (const [scene, script] of Object.entries(SCENES)) {
    if (names.length > 0 && !names.includes(scene)) continue;
    const worlds = await playScene(script);
    const views = momentsOf(worlds);
    for (const { name, width, height, ...settings } of SCREENS) {
      await page.setViewportSize({ width, height });
      for (const [at, view] of views.entries()) {
        await page.evaluate((given) => window.drawTopology({ view: given.view }, given.settings), { view, settings });
        await page.waitForTimeout(at === 0 ? FIRST_DRAW_MS : 50);
        await page.screenshot({ path: join(folder, name, `${scene}-${at}.png`) });
      }
    }
    const began = worlds[0]?.now ?? 0;
    const events = (worlds.at(-1)?.history ?? [])
      .filter(({ time, kind }) => time >= began && !kind.startsWith('unit.'))
      .map(({ time, machine, kind, facts }) => ({ time, text: `${machine} ${kind} ${JSON.stringify(facts)}` }));
    const frames = views.map(({ clock }, at) => ({ time: clock.now, text: `=== frame ${at}` }));
    const lines = [...frames, ...events].sort((a, b) => a.time - b.time);
    writeFileSync(join(folder, `${scene}.txt`), lines.map(({ time, text }) => `${time - began} ${text}\n`).join(''));
  }
} finally {
  await browser.close();
  await server.close();
}
