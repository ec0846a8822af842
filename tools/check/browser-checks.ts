import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { findChromium, findHeadlessShell } from '../browsers.mjs';
import { listFiles } from '../folders';
import type { Check, Setting } from './check';
import { tool } from './commands';
import { byPlaywrightReport } from './reports';

const NO_BROWSER = 'no browser was found: install Chrome or Edge, set CHROMIUM_PATH, or run npm run install-browsers';

export function browserChecks(setting: Setting): Check[] {
  const { cores } = setting;
  const everyday = playwright('browser tests', ['--grep=@everyday', `--workers=${Math.min(cores, 2)}`], setting);
  const files = listFiles('e2e').filter((path) => path.endsWith('.e2e.ts'));

  return [
    // They often wait for simulated time, so they share their cores with other checks.
    { ...everyday, cores: Math.ceil(cores / 2), replacedIn: 'release' },
    ...files.map((path) => checkOfFile(`e2e/${path}`, setting)),
  ];
}

function checkOfFile(path: string, setting: Setting): Check {
  const check: Check = { ...playwright(`browser ${path}`, [path, '--workers=1'], setting), run: 'release' };

  // The browser reads that page from the disk by itself.
  const opensOneFile = readFileSync(path, 'utf8').includes('dist-file');
  return opensOneFile ? { ...check, needs: ['command', 'page in one file'], isTraced: false } : check;
}

function playwright(name: string, filters: readonly string[], { scratch }: Setting): Check {
  const fileName = name.replace(/\W/g, '-');
  const report = join(scratch, `${fileName}.json`);

  return {
    name,
    // Playwright empties its output folder, so two runs at once can't share one.
    command: tool('playwright', 'test', ...filters, `--output=${join('node_modules/.cache/e2e', fileName)}`),
    needs: ['command', 'build'],
    isTraced: true,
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
