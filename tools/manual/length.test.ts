import { expect, test } from 'vitest';
import { GENERATED } from './markdown';
import { allPages } from './pages';
import { GENERATED_PAGES } from './reference';

/** A longer page has more than one topic, and should be split. */
const PAGE_WORDS_MAX = 4_000;

const pages = allPages();

/** README.ko.md is left out as a translation of README.md. */
const isForUsers = (path: string) =>
  path === 'README.md' || (path.startsWith('docs/') && !/^docs\/(contributors\/|ARCHITECTURE)/.test(path));

/** Code counts too. Only the marks of tables, lists and headings don't. */
const wordsIn = (text: string) => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

test('exactly the generated pages say that they are generated', () => {
  const marked = pages.filter(({ text }) => text.includes(GENERATED)).map(({ path }) => path);
  expect(marked.sort()).toEqual(Object.keys(GENERATED_PAGES).sort());
});

test(`each page written for users has at most ${PAGE_WORDS_MAX} words`, () => {
  const written = pages.filter(({ path }) => isForUsers(path) && !Object.hasOwn(GENERATED_PAGES, path));
  expect(written.map(({ path }) => path)).toContain('docs/students/README.md');
  expect(written.filter(({ text }) => wordsIn(text) > PAGE_WORDS_MAX).map(({ path }) => path)).toEqual([]);
});
