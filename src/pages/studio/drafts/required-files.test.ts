import { expect, test } from 'vitest';
import { requiredFiles } from './required-files';

test.each([
  ['title: One language', { 'en.md': '# Text' }, ['en.md']],
  ['title: One language', { 'en.md': '# Text', 'ko.md': '# 본문' }, []],
  ['title: One language', {}, ['ko.md', 'en.md']],
  ['title: {ko: 둘, en: Two}', { 'en.md': '# Text' }, ['ko.md', 'en.md']],
  ['title:\n  ko: 둘\n  en: Two', { 'en.md': '# Text' }, ['ko.md', 'en.md']],
])('%j with %j requires the texts %j', (yaml, texts, required) => {
  expect(requiredFiles({ 'lab.yaml': `id: a\n${yaml}\n`, ...texts })).toEqual(['lab.yaml', ...required, 'solution.sh']);
});
