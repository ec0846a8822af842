import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { findChromium, findHeadlessShell } from '../browsers.mjs';
import type { Check, Setting } from './check';
import { tool } from './commands';
import { byPlaywrightReport } from './reports';

const NO_BROWSER = 'no browser was found: install Chrome or Edge, set CHROMIUM_PATH, or run npm run install-browsers';

/** Much of a test is waiting for simulated time or for the next poll, so one worker doesn't keep a core busy. */
const WORKERS_PER_CORE = 1.5;

export function browserChecks(setting: Setting): Check[] {
  return [
    { ...playwright('browser tests', ['--grep=@everyday'], setting), replacedIn: 'release' },
    { ...playwright('all browser tests', [], setting), needs: ['command', 'page in one file'], run: 'release' },
  ];
}

function playwright(name: string, filters: readonly string[], { scratch, cores }: Setting): Check {
  const fileName = name.replaceAll(' ', '-');
  const report = join(scratch, `${fileName}.json`);
  // Playwright empties its output folder, so two runs at once can't share one.
  const options = [`--workers=${Math.floor(cores * WORKERS_PER_CORE)}`, `--output=node_modules/.cache/e2e/${fileName}`];

  return {
    name,
    command: tool('playwright', 'test', ...filters, ...options),
    needs: ['command', 'build'],
    cores,
    isDivisible: true,
    setUp: async () => ({ PORT: await freePort(), PLAYWRIGHT_JSON_OUTPUT_NAME: report }),
    judge: (execution) => ({
      ...byPlaywrightReport(report)(execution),
      notes: (findHeadlessShell() ?? findChromium()) ? [] : [NO_BROWSER],
    }),
  };
}

/** A port that nobody listens on, so that no other build is tested by mistake. */
function freePort(): Promise<string> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(String(port)));
    });
  });
}
