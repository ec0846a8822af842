import { expect, test } from 'vitest';
import { pathProblems } from './file-names';

test.each([
  [['a/Lanes.tsx', 'a/lanes.ts'], 'a/Lanes.tsx and a/lanes.ts differ only'],
  [['a/list.ts', 'a/list.json'], 'differ only'],
  [['a/Help.tsx', 'a/help/index.ts'], 'a/Help.tsx and a/help/ differ only'],
  [['Labs/a.md', 'labs/b.md'], 'Labs/ and labs/ differ only'],
  [['a/aux.test.ts'], 'reserves'],
  [['COM1/a.ts'], 'reserves'],
  [['man/ocf:heartbeat.txt'], 'must consist'],
  [['labs/실습/ko.md'], 'must consist'],
  [['a./b.ts'], 'must consist'],
  [[`${'folder/'.repeat(17)}a.ts`], 'longer'],
])('%j is refused', (files, problem) => {
  expect(pathProblems(files)).toEqual([expect.stringContaining(problem)]);
});

test('tests, dotfiles and a folder named exactly like a file are accepted', () => {
  const files = ['.npmrc', '.gitignore', 'a/help.ts', 'a/help.test.ts', 'a/help/console.ts', 'b/Help.tsx'];
  expect(pathProblems(files)).toEqual([]);
});
