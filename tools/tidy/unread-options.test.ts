import { expect, test } from 'vitest';
import { Source } from './source';
import { optionUseIn, unreadOptions } from './unread-options';

const unreadIn = (files: Record<string, string>) =>
  unreadOptions(
    Object.entries(files).flatMap(([name, text]) => optionUseIn(new Source(`src/programs/system/x/${name}.ts`, text))),
  ).map((problem) => /option (\S+):/.exec(problem)?.[1]);

test('an option must be read, or declared as harmless or unsimulated', () => {
  const list = "optionList('-a, --all', '-f, --force', harmless('-q'), unsimulated('-z')); given.has('all');";
  expect(unreadIn({ a: list })).toEqual(['force']);
  expect(unreadIn({ a: "letters('ab:cd', { harmless: 'c', unsimulated: 'd' }); given.has('a');" })).toEqual(['b']);
});

test('only related files count as readers', () => {
  const a = "export const list = optionList('--force');";
  expect(unreadIn({ a, b: "given.has('force');" })).toEqual(['force']);
  expect(unreadIn({ a, b: "import { list } from './a'; given.has('force');" })).toEqual([]);
});

test('a comment declares keys that are computed', () => {
  expect(unreadIn({ a: "optionList('--auth-host', '--other');\n// Read by computed key: auth-host" })).toEqual([
    'other',
  ]);
});
