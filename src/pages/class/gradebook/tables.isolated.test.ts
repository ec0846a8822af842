import { expect, test, vi } from 'vitest';
import type { ClassLab } from '../checkers';
import { collectRows, storedSubmissions, storeTable } from './tables';

vi.mock('./database', () => ({ writeRecords: async () => {} }));

const table = (id: string) => ({ lab: { id, revision: '1' } as ClassLab, seconds: 60, regrade: false });
const sourcesOf = (id: string) => storedSubmissions(table(id)).map(({ source }) => source);

test('waiting results follow to a newly chosen lab, but not into an earlier table', () => {
  storeTable(table('last-week'), [{ source: 'kim', text: 'a' }], []);
  storeTable(table('today'), [{ source: 'lee', text: 'b' }], []);
  collectRows('last-week', 'today');
  expect(['last-week', 'today'].map(sourcesOf)).toEqual([['kim'], ['lee']]);
  collectRows('new', 'today');
  expect(['today', 'new'].map(sourcesOf)).toEqual([[], ['lee']]);
});
