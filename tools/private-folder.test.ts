import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { privateFolder } from '../bin/private-folder.mjs';

test.skipIf(process.platform === 'win32')('code is not cached in a folder that others can write to', () => {
  const temporary = mkdtempSync(join(tmpdir(), 'quorate-private-'));
  vi.stubEnv('TMPDIR', temporary);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(temporary, { recursive: true });
  });
  chmodSync(privateFolder(), 0o777);
  expect(privateFolder).toThrow('others can write');
});
