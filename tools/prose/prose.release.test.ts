import { readFileSync } from 'node:fs';
import { delimiter } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { findOriginal, textOf } from './originals';
import { LEGAL_NOTICE, passagesOf } from './passages';
import { sharedRuns } from './runs';

const read = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');

const roots = [...(process.env.QUORATE_ORIGINALS?.split(delimiter).filter(Boolean) ?? []), '/'];
const originals = read('packages.txt')
  .trim()
  .split(/\s+/)
  .map((name) => findOriginal(name, roots));
const files = originals.flatMap((original) => original.files);
const passages = passagesOf(process.env.QUORATE_PROSE_CHECKOUT ?? '.');

test('no simulated tool prints a copyright or licence notice', () => {
  expect(passages.filter(({ text }) => LEGAL_NOTICE.test(text)).map(({ path }) => path)).toEqual([]);
});

test.skipIf(files.length === 0)("no prose repeats eight words of Debian's originals", () => {
  const reproduced = Object.values<string[]>(parse(read('reproduced.yaml'))).flat();

  const copied = sharedRuns(passages, files, textOf)
    .filter(({ text }) => !reproduced.some((allowed) => allowed.includes(text)))
    .map(({ path, text, original }) => `${path}: "${text}" is in ${original}`);

  expect(passages).not.toHaveLength(0);
  expect([...new Set(copied)]).toEqual([]);
});

// The run's summary names skipped tests, so that a pass is not taken for a full comparison.
const gaps = {
  'not installed': originals.filter((original) => original.files.length === 0),
  'installed without some files': originals.filter((original) => original.files.length > 0 && !original.isComplete),
};
for (const [reason, packages] of Object.entries(gaps)) {
  if (packages.length > 0)
    test.todo(`compare prose with what is ${reason}: ${packages.map(({ name }) => name).join(' ')}`);
}
