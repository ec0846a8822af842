import { expect, test } from 'vitest';
import type { LabFiles } from '../../../lab/format/files';
import { draftTitle } from './draft-title';

test.each<[LabFiles, string | undefined]>([
  [{ 'exercise.md': '# Quorum\n\n```\npcs status\n```' }, 'Quorum'],
  [{ 'exercise.md': '# Quorum', 'lab.yaml': 'title: Votes' }, 'Votes'],
  [{ 'exercise.md': '' }, undefined],
])('the draft %j is listed as %s', (files, title) => {
  expect(draftTitle(files, 'en')).toBe(title);
});
