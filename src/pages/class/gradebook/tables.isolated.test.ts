import { expect, test, vi } from 'vitest';
import { summaryEntry } from '../../../classroom/grades/sitting-results';
import type { ClassLab } from '../checkers';
import type { StoredLab } from './database';
import { storeEntries } from './entry-store';
import { collectRows, countResults, storedLab, storedSubmissions, storeTable } from './tables';

vi.mock('./database', () => ({ writeRecords: async () => {} }));
vi.mock('../../shared/storage/eviction', () => ({ requestPersistence: async () => {} }));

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

test('a sitting that was graded again counts as one result', () => {
  const results = ['in-time', 'with-late-input'];
  const sitting = { id: 's', student: 'class-a', name: 'Student A', lab: 'midterm', number: 1 };
  const label = { name: sitting.name, lab: sitting.lab, date: '', release: '' };
  const submissions = results.map((digest) => ({ source: digest, text: digest, label: { ...label, digest } }));

  storeTable(table('midterm'), submissions, []);
  storeEntries([summaryEntry({ ...sitting, results, counted: 'with-late-input' })]);
  expect(countResults(storedLab('midterm') as StoredLab)).toBe(1);
});
