import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { expandWildcards } from './wildcards';

test('wildcards match as on Windows, and other operands stay', () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (name: string) => join(root, '[1반] 결과', name);
  mkdirSync(at(''));
  for (const name of ['a.json', 'b.JSON', '._a.json', 'c.txt']) writeFileSync(at(name), '');
  expect(expandWildcards([at('*.json')])).toEqual([at('a.json'), at('b.JSON')]);
  expect(expandWildcards([join(root, '[1반]*', '?.txt')])).toEqual([at('c.txt')]);
  const others = ['-', 'apache', at('*.zip'), at('c.txt/*')];
  expect(expandWildcards(others)).toEqual(others);
});
