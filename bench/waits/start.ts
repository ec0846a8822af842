/** From `npm start` in a new clone, after `npm ci`, to a usable first lab. It clones what is committed. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Browser } from '@playwright/test';
import type { Figure } from '../../src/cli/bench/figure';
import { npm } from '../../tools/check/commands';
import { AS_QUICK, compared } from '../last-release';
import { type Comparison, inNewProfile, untilPrompt } from './wait';

function addressOf(server: ChildProcess): Promise<string> {
  let output = '';
  return new Promise((found, fail) => {
    server.stdout?.on('data', (data) => {
      output += data;
      const url = /http:\/\/127\.0\.0\.1:\d+\//.exec(stripVTControlCharacters(output));
      if (url) found(url[0]);
    });
    server.once('exit', () => fail(new Error(`npm start ended without serving:\n${output}`)));
  });
}

async function startToFirstLab(browser: Browser, clone: string): Promise<number> {
  const [program = '', ...args] = npm('start', '--', '--host', '127.0.0.1');
  const began = performance.now();
  const server = spawn(program, args, {
    cwd: clone,
    // A process group of its own, which is ended together with the processes that still make worlds.
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, BROWSER: 'none' },
  });
  const exited = once(server, 'exit');
  try {
    const url = await addressOf(server);
    return await inNewProfile(browser, async (page) => {
      await page.goto(`${url}#lab=first-cluster`, { waitUntil: 'commit' });
      await untilPrompt(page);
      await page.locator('.lab-panel .prose').first().waitFor();
      return Math.round(performance.now() - began);
    });
  } finally {
    if (server.pid && server.exitCode === null) process.kill(-server.pid);
    await exited;
  }
}

async function inNewClone(browser: Browser, checkout: string): Promise<number> {
  const clone = mkdtempSync(join(tmpdir(), 'quorate-start-'));
  try {
    const commands = [['git', 'clone', '--quiet', resolve(checkout), '.'], npm('ci', '--prefer-offline', '--no-audit')];
    for (const [program = '', ...args] of commands)
      execFileSync(program, args, { cwd: clone, stdio: ['ignore', 2, 2] });
    return await startToFirstLab(browser, clone);
  } finally {
    rmSync(clone, { recursive: true, force: true, maxRetries: 5 });
  }
}

export async function compareStarts({ browser, baseline }: Comparison): Promise<Figure[]> {
  const own = await inNewClone(browser, '.');
  const earlier = await inNewClone(browser, baseline);

  return compared('from npm start to the first lab', own, earlier, AS_QUICK);
}
