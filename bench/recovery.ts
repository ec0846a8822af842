/*
 * `node tools/run.mjs bench/recovery.ts [--checkout DIR] [--firefox] [--lab ID] [--runs N]`: reloads the built page,
 * closes its tab or kills the browser as soon as a prompt is back, and counts the trials that kept every command.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { preview } from 'vite';
import { retried, startChromium, startFirefox } from './page/killable-browser';
import { report } from './report';

const MISHAPS = ['reload', 'close', 'kill'] as const;
const COMMANDS = 3;

const { values: options } = parseArgs({
  options: {
    checkout: { type: 'string', default: '.' },
    firefox: { type: 'boolean' },
    lab: { type: 'string', multiple: true, default: ['first-cluster', 'gfs2-2025'] },
    runs: { type: 'string', default: '10' },
  },
});
const runs = Number(options.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs takes a positive number, not "${options.runs}"`);

const server = await preview({ configFile: false, root: options.checkout, preview: { host: '127.0.0.1', port: 0 } });
const profile = mkdtempSync(join(tmpdir(), 'quorate-recovery-'));
const startBrowser = () => (options.firefox ? startFirefox(profile) : startChromium(profile));
// The browser is in its own process group, and is only ended by an orderly exit.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
let browser = await startBrowser();

/** Runs in the page: enters a line and waits for its prompt. With `reloads`, the page reloads itself at that instant. */
async function enter({ line, reloads }: { line: string; reloads: boolean }) {
  const mark = `done${Date.now()}`;
  const screen = () => window.quorate?.screen('node1') ?? '';
  const input = document.querySelector('.terminal-panel[data-machine="node1"] .xterm-helper-textarea');
  for (const data of [`${line}; echo ${mark}`, '\r'])
    input?.dispatchEvent(new InputEvent('input', { data, inputType: 'insertText' }));

  while (!new RegExp(`\n${mark}\\s*\n.*#\\s*$`).test(screen())) await new Promise((next) => setTimeout(next));

  const wouldAsk = !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  if (reloads) {
    input?.remove();
    setTimeout(() => location.reload());
  }
  return { screen: screen(), wouldAsk };
}

/** Runs in the page. One that is about to reload has no input field. */
async function hasPrompt(): Promise<boolean> {
  const input = document.querySelector('.terminal-panel[data-machine="node1"] .xterm-helper-textarea');
  return input !== null && /#\s*$/.test(window.quorate?.screen('node1') ?? '');
}

async function run(line: string, reloads = false) {
  await retried(async () => {
    if (!(await browser.evaluate(hasPrompt, null))) throw new Error('there is no prompt');
  });
  return browser.evaluate(enter, { line, reloads });
}

async function trial(mishap: (typeof MISHAPS)[number], url: string, file: string) {
  const line = `echo x >> ${file}`;
  for (let command = 1; command < COMMANDS; command++) await run(line);
  const { wouldAsk } = await run(line, mishap === 'reload');

  if (mishap === 'close') await browser.closeTab();
  if (mishap === 'kill') browser = await browser.kill().then(startBrowser);
  if (mishap !== 'reload') await browser.openTab(url);

  const { screen } = await run(`wc -l ${file}`);
  return { wouldAsk, hasLoss: !screen.includes(`\n${COMMANDS} ${file}`) };
}

try {
  for (const lab of options.lab) {
    const url = `${server.resolvedUrls?.local[0]}#lab=${lab}`;
    await browser.openTab(url);

    for (const mishap of MISHAPS) {
      const trials = [];
      for (let number = 0; number < runs; number++) trials.push(await trial(mishap, url, `${mishap}${number}`));

      const name = `${lab}, ${runs} × ${mishap}`;
      report([
        { name, unit: 'losses', value: trials.filter(({ hasLoss }) => hasLoss).length, limit: 0 },
        { name, unit: 'questions before leaving', value: trials.filter(({ wouldAsk }) => wouldAsk).length, limit: 0 },
      ]);
    }
    await browser.closeTab();
  }
} finally {
  await browser.kill();
  await server.close();
  rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
}
