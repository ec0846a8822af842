/* `npm run bench -- library`: measures the library as it is installed, from a built dist-command/. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Figure } from '../src/cli/bench/figure';
import { medians } from './confirmed';
import { report } from './report';

const RUNS = 5;
const HEAP_GROWTH_PERCENT_MAX = 5;

const folder = mkdtempSync(join(tmpdir(), 'quorate-library-'));

/** What a new Node process prints first, and when. */
async function firstOutput(args: readonly string[]) {
  const start = performance.now();
  const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });

  const output = once(child.stdout, 'data').then(([bytes]) => ({ text: String(bytes), ms: performance.now() - start }));
  const [status] = await once(child, 'close');
  if (status !== 0) throw new Error(`${args.join(' ')} exited with ${status}`);

  return output;
}

async function firstAnswers(): Promise<Figure[]> {
  const runs: Figure[][] = [];
  for (let run = 0; run < RUNS; run++) {
    const { ms } = await firstOutput(['bench/library/first-answer.mjs']);
    runs.push([{ name: 'first answer', unit: 'ms', value: ms }]);
  }

  return medians(runs);
}

async function forks(): Promise<Figure[]> {
  const { text } = await firstOutput(['--expose-gc', 'bench/library/forks.mjs']);
  const { createMs, slowestForkMs, heapBefore, heapAfter } = JSON.parse(text);
  const growth = 100 * (heapAfter / heapBefore - 1);

  return [
    { name: 'first create', unit: 'ms', value: createMs },
    { name: 'slowest fork', unit: '% of the first create', value: (100 * slowestForkMs) / createMs, goal: 10 },
    { name: 'heap', unit: 'MB', value: heapBefore / 1e6 },
    { name: 'its growth over 1,000 dropped forks', unit: '%', value: growth, goal: HEAP_GROWTH_PERCENT_MAX },
  ];
}

try {
  for (const part of ['package.json', 'dist-command', 'bench/library'])
    cpSync(part, join(folder, part), { recursive: true });

  report([...(await firstAnswers()), ...(await forks())]);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
