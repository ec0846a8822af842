/*
 * `npm run tutorials [en|ko|engineer]…` does what the tutorials tell their readers to do, in the built page and on the command line.
 * It writes their pictures and their blocks of output.
 */
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { findChromium, findHeadlessShell } from '../../browsers.mjs';
import { playClass } from './class';
import { playEngineer } from './engineer';

const PARTS = ['en', 'ko', 'engineer'] as const;
const STEP_MS_MAX = 90_000;

const named = process.argv.slice(2);
const parts = PARTS.filter((part) => named.length === 0 || named.includes(part));
if (parts.length < named.length) throw new Error(`Usage: npm run tutorials [${PARTS.join('|')}]…`);

const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port: 0 } });
const browser = await chromium.launch({
  executablePath: findHeadlessShell() ?? findChromium(),
  args: ['--no-sandbox', '--disable-lcd-text', '--disable-gpu', '--disable-webgl'],
});
try {
  for (const part of parts) {
    const page = await browser.newPage({
      baseURL: server.resolvedUrls?.local[0],
      viewport: { width: 1366, height: 768 },
      locale: part === 'ko' ? 'ko' : 'en',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    page.setDefaultTimeout(STEP_MS_MAX);
    await (part === 'engineer' ? playEngineer(page) : playClass(page, part));
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
