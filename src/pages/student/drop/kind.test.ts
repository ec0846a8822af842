import { expect, test } from 'vitest';
import { packPortfolio } from '../../../engine/portfolio/file';
import { kindOf } from './kind';

test('a work file is recognised even when renamed and cut short', async () => {
  const bytes = packPortfolio({ name: 'Kim', open: null, marks: {}, backups: [], results: [] });
  expect(await kindOf([{ path: 'monday.zip', file: new File([bytes.slice(0, 100)], 'monday.zip') }])).toBe('work');
});
