import { expect, test } from 'vitest';
import { changesFor, editedFiles } from './written-files';

const written = { 'lab.yaml': 'a', 'en.md': 'a', 'before.sh': 'a' };

test('untouched files follow the steps', () => {
  const changes = changesFor(written, written, { 'lab.yaml': 'b', 'en.md': 'a', 'ko.md': 'b' });

  expect(changes).toEqual({ 'lab.yaml': 'b', 'en.md': 'a', 'ko.md': 'b', 'before.sh': null });
});

test('a file that was edited, deleted or added by hand stays so, and is named', () => {
  const files = { 'lab.yaml': 'own', 'before.sh': 'a', 'ko.md': 'own' };
  const next = { 'lab.yaml': 'b', 'en.md': 'b', 'before.sh': 'b', 'ko.md': 'b' };

  expect(changesFor(written, files, next)).toEqual({ 'before.sh': 'b' });
  expect(editedFiles(next, { ...files, 'before.sh': 'b' })).toEqual(['lab.yaml', 'en.md', 'ko.md']);
});
