/*
 * `node tools/run.mjs bench/recovery.ts [--checkout DIR] [--firefox PROGRAM] [--lab ID] [--runs N]`: reloads the built page,
 * closes its tab or kills the browser as soon as a prompt is back, and counts the trials that kept every command.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type BrowserContext, chromium, firefox, type Page } from '@playwright/test';
import { preview } from 'vite';
import { printFigures } from '../src/cli/bench/figure';
import { findChromium, findHeadlessShell } from '../tools/browsers.mjs';

const MISHAPS = ['reload', 'close', 'kill'] as const;
const COMMANDS = 3;
const TIMEOUT_MS = 120_000;

const { values: options } = parseArgs({
  options: {
    checkout: { type: 'string', default: '.' },
    firefox: { type: 'string' },
    lab: { type: 'string', multiple: true, default: ['first-cluster', 'gfs2-2025'] },
    runs: { type: 'string', default: '10' },
  },
});
const runs = Number(options.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs takes a positive number, not "${options.runs}"`);

const server = await preview({ configFile: false, root: options.checkout, preview: { host: '127.0.0.1', port: 0 } });
const folder = mkdtempSync(join(tmpdir(), 'quorate-recovery-'));
const program = options.firefox ?? findHeadlessShell() ?? findChromium();
const launcher = join(folder, 'browser');
const pidFile = join(folder, 'pid');
// Playwright doesn't tell the process id of a browser with a profile.
writeFileSync(launcher, `#!/bin/sh\necho $$ > "${pidFile}"\nexec "${program}" "$@"\n`, {
  mode: 0o700,
});

let questions = 0;

async function launch(): Promise<BrowserContext> {
  const profile = join(folder, 'profile');
  const settings = { executablePath: launcher, viewport: { width: 1366, height: 768 } };
  const context = await (options.firefox
    ? firefox.launchPersistentContext(profile, { ...settings, channel: 'moz-firefox' })
    : chromium.launchPersistentContext(profile, settings));

  context.setDefaultTimeout(TIMEOUT_MS);
  context.on('dialog', (dialog) => {
    questions++;
    void dialog.accept();
  });
  return context;
}

/** Runs a line, and returns the screen once its prompt is back. With `reloads`, the page reloads itself at that instant. */
async function run(page: Page, line: string, reloads = false): Promise<string> {
  const input = page.locator('.terminal-panel[data-machine="node1"] .xterm-helper-textarea');
  const mark = `done${Date.now()}`;
  await page.waitForFunction(() => /[#$]\s*$/.test(window.quorate?.screen('node1') ?? ''));
  await input.focus();
  await input.evaluate(
    (element, data) => element.dispatchEvent(new InputEvent('input', { data, inputType: 'insertText' })),
    `${line}; echo ${mark}`,
  );

  const prompted = page.evaluate(
    async ({ mark, reloads }) => {
      const screen = () => window.quorate?.screen('node1') ?? '';
      while (!new RegExp(`\n${mark}\\s*\n.*#\\s*$`).test(screen())) await new Promise((next) => setTimeout(next));
      if (reloads) setTimeout(() => location.reload());
      return screen();
    },
    { mark, reloads },
  );
  const [screen] = await Promise.all([prompted, page.keyboard.down('Enter')]);
  return screen;
}

let context = await launch();

async function open(lab: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${server.resolvedUrls?.local[0]}#lab=${lab}`);
  return page;
}

/** Runs a last line, and returns the page that is opened after the mishap. */
async function suffer(mishap: (typeof MISHAPS)[number], page: Page, lab: string, line: string): Promise<Page> {
  if (mishap === 'reload') {
    await Promise.all([page.waitForEvent('load'), run(page, line, true)]);
    return page;
  }

  await run(page, line);
  if (mishap === 'close') await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  else {
    process.kill(-Number(readFileSync(pidFile, 'utf8')), 'SIGKILL');
    await context.waitForEvent('close');
    context = await launch();
  }
  return open(lab);
}

try {
  for (const lab of options.lab) {
    let page = await open(lab);

    for (const mishap of MISHAPS) {
      let losses = 0;
      questions = 0;

      for (let trial = 0; trial < runs; trial++) {
        const file = `${mishap}${trial}`;
        const line = `echo x >> ${file}`;
        for (let command = 1; command < COMMANDS; command++) await run(page, line);
        page = await suffer(mishap, page, lab, line);
        if (!(await run(page, `wc -l ${file}`)).includes(`\n${COMMANDS} ${file}`)) losses++;
      }

      const name = `${lab}, ${runs} × ${mishap}`;
      const isWithinLimits = printFigures([
        { name, unit: 'trials with a loss', value: losses, limit: 0 },
        { name, unit: 'questions before leaving', value: questions, limit: 0 },
      ]);
      if (!isWithinLimits) process.exitCode = 1;
    }
    await page.close();
  }
} finally {
  await context.close();
  await server.close();
  rmSync(folder, { recursive: true, force: true });
}
