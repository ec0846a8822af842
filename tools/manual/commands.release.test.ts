import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { power, reportAfter } from '../../test/integration/reports';
import { type Fence, manualPages } from './pages';

const root = mkdtempSync(join(tmpdir(), 'quorate-manual-'));
afterAll(() => rmSync(root, { recursive: true }));

const REPORT = 'incident.tar.bz2';
const PRELUDE = 'set -e; quorate() { node "$QUORATE" "$@"; }';

/** A block of the `quorate` command. Those with `npm` build or change the checkout, so they are only checked to exist. */
const isRunnable = ({ language, text }: Fence) => language === 'sh' && /(^|\| )quorate /m.test(text);

const pages = manualPages().filter(({ fences }) => fences.some(isRunnable));

// The manual's examples are written for a POSIX shell.
test.skipIf(process.platform === 'win32').each(pages)(
  'the commands of $path work',
  { timeout: 600_000 },
  async ({ fences, text }) => {
    const cwd = mkdtempSync(join(root, 'page-'));
    if (text.includes(REPORT)) writeFileSync(join(cwd, REPORT), (await reportAfter([power('node2', 'off'), 60])).bytes);
    for (const fence of fences) {
      const { file } = fence.settings;
      if (file) {
        mkdirSync(dirname(join(cwd, file)), { recursive: true });
        writeFileSync(join(cwd, file), fence.text);
      }
      if (!isRunnable(fence)) continue;
      const env = { ...process.env, QUORATE: resolve('bin/quorate.mjs') };
      const { status, stdout, stderr } = spawnSync('bash', ['-c', `${PRELUDE}\n${fence.text}`], { cwd, env });
      expect(status, `${fence.text}\n${stdout}${stderr}`).toBe(Number(/# exits with (\d)/.exec(fence.text)?.[1] ?? 0));
    }
  },
);
