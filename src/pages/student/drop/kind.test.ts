import { expect, test } from 'vitest';
import { packPortfolio } from '../../../engine/portfolio/file';
import { InaccessibleFileError } from '../../shared/files/read-file';
import { kindOf } from './kind';

test('a work file is recognised even when renamed and cut short', async () => {
  const bytes = packPortfolio({ name: 'Kim', open: null, marks: {}, backups: [], results: [] });
  expect(await kindOf([{ path: 'monday.zip', file: new File([bytes.slice(0, 100)], 'monday.zip') }])).toBe('work');
});

test.each(['notes', 'lab.zip'])('%s is reported by name if it was deleted after the drop', async (path) => {
  const file = new File([], path);
  file.arrayBuffer = () => Promise.reject(new DOMException('gone', 'NotFoundError'));
  await expect(kindOf([{ path, file }])).rejects.toEqual(new InaccessibleFileError(path));
});
