import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { expect, test } from 'vitest';
import { parsePage } from './pages';

const PAGE = 'docs/reference/guarantees.md';

function namesTests(row: string): boolean {
  const tests = parsePage(PAGE, row).links.filter((link) => /\.(test|e2e)\.tsx?$/.test(link));
  return tests.length > 0 && tests.every((link) => existsSync(join(dirname(PAGE), link)));
}

test.each([
  '| Work is kept. | |',
  '| Work is kept. | [a page](grading.md) |',
  '| Work is kept. | [saved](../../e2e/saved.e2e.ts), [gone](../../e2e/gone.e2e.ts) |',
])('"%s" is noticed', (row) => {
  expect(namesTests(row)).toBe(false);
});

test('each promise about grades or stored work names a test that exists', () => {
  const rows = readFileSync(PAGE, 'utf8').match(/^\| (?!promise \|).*/gm) ?? [];

  expect(rows).not.toEqual([]);
  expect(rows.filter((row) => !namesTests(row))).toEqual([]);
});
