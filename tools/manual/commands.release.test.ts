import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { power, reportAfter } from '../../test/integration/reports';
import { isRunnable, playBlock } from './blocks';
import { manualPages } from './pages';

const root = mkdtempSync(join(tmpdir(), 'quorate-manual-'));
afterAll(() => rmSync(root, { recursive: true }));

const REPORT = 'incident.tar.bz2';

const pages = manualPages().filter(({ fences }) => fences.some(isRunnable));

// The manual's examples are written for a POSIX shell.
test.skipIf(process.platform === 'win32').each(pages)(
  'the commands of $path work',
  { timeout: 600_000 },
  async ({ fences, text }) => {
    const cwd = mkdtempSync(join(root, 'page-'));
    if (text.includes(REPORT)) writeFileSync(join(cwd, REPORT), (await reportAfter([power('node2', 'off'), 60])).bytes);
    for (const fence of fences) expect(() => playBlock(fence, cwd)).not.toThrow();
  },
);
