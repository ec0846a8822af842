import { join, sep } from 'node:path';
import { describe, test } from 'vitest';
import { everydayIf } from '../../src/kernel/test-runs';
import { expectKnownDifferences } from '../conformance/known-differences';
import { expectedRows, unmet } from './expectation';
import { quorate } from './quorate';

describe.each([
  ['test/cases/incidents', true],
  ['test/recordings/operations/reports', true],
  ['test/recordings/moments/reports', false],
])('%s', (folder, isEveryday) => {
  const rows = expectedRows<Record<'file' | 'status' | 'match' | 'not', string>>(folder);
  /** No pattern should be met by the folder's name. */
  const withoutFolder = (text: string) => text.replaceAll(join(folder, sep), '');

  for (const file of new Set(rows.map((row) => row.file)))
    test(`the account of ${file} says what happened`, everydayIf(isEveryday), async () => {
      const { rc, stdout, stderr } = await quorate('incident', join(folder, file));
      const output = { rc, stdout: withoutFolder(stdout), stderr: withoutFolder(stderr) };
      const failures = rows
        .filter((row) => row.file === file)
        .flatMap(({ status, match, not }) => unmet(file, { rc: Number(status), match, not }, output));
      expectKnownDifferences(folder, file, failures);
    });
});
