/*
 * `npm run tutorials [SCENE]…` does what the tutorials and guides tell their readers to do, in the built page and on the command line.
 * It writes their pictures and their blocks of output.
 */
import { chromium, type Page } from '@playwright/test';
import { preview } from 'vite';
import type { Language } from '../../../e2e/student';
import { findChromium, findHeadlessShell } from '../../browsers.mjs';
import { playEmbedding, playScenario, playStudio } from './authoring';
import { playClass } from './class';
import { playEngineer, playStress } from './engineer';
import { playExam, playLiveClass } from './live-class';
import { playShop, playStorage, playWholeCourse } from './overview';
import { type OpenPage, STEP_MS_MAX } from './steps';
import { playBackup, playDrill, playFigure, playHint, playTask, playTimeline } from './student-guides';

interface Scene {
  readonly play: (page: Page, language: Language, openPage: OpenPage) => Promise<void>;
  readonly languages: readonly Language[];
}

const BOTH = ['en', 'ko'] as const;
const ENGLISH = ['en'] as const;

const SCENES: Record<string, Scene> = {
  class: { play: playClass, languages: BOTH },
  scenario: { play: playScenario, languages: BOTH },
  figure: { play: playFigure, languages: BOTH },
  hint: { play: playHint, languages: BOTH },
  task: { play: playTask, languages: BOTH },
  drill: { play: playDrill, languages: BOTH },
  timeline: { play: playTimeline, languages: BOTH },
  'whole-course': { play: playWholeCourse, languages: BOTH },
  storage: { play: playStorage, languages: BOTH },
  shop: { play: playShop, languages: BOTH },
  backup: { play: playBackup, languages: BOTH },
  exam: { play: playExam, languages: BOTH },
  live: { play: playLiveClass, languages: ENGLISH },
  studio: { play: playStudio, languages: ENGLISH },
  embedding: { play: playEmbedding, languages: ENGLISH },
  engineer: { play: playEngineer, languages: ENGLISH },
  stress: { play: playStress, languages: ENGLISH },
};

const named = process.argv.slice(2);
if (named.some((name) => !Object.hasOwn(SCENES, name)))
  throw new Error(`Usage: npm run tutorials [${Object.keys(SCENES).join('|')}]…`);

const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port: 0 } });
const browser = await chromium.launch({
  executablePath: findHeadlessShell() ?? findChromium(),
  args: ['--no-sandbox', '--disable-lcd-text', '--disable-gpu', '--disable-webgl'],
});

async function playScene({ play }: Scene, language: Language): Promise<void> {
  const openPage: OpenPage = async () => {
    const page = await browser.newPage({
      baseURL: server.resolvedUrls?.local[0],
      viewport: { width: 1366, height: 768 },
      locale: language,
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    page.setDefaultTimeout(STEP_MS_MAX);
    return page;
  };

  await play(await openPage(), language, openPage);
  for (const context of browser.contexts()) await context.close();
}

try {
  for (const [name, scene] of Object.entries(SCENES)) {
    if (named.length > 0 && !named.includes(name)) continue;
    for (const language of scene.languages) await playScene(scene, language);
  }
} finally {
  await browser.close();
  await server.close();
}
