import { expect, test, vi } from 'vitest';
import type { VerifiedResult } from '../../../engine/class/check';
import type { ClassLab } from '../checkers';
import { adoptCachedGrades } from './cached-grades';
import { entriesIn } from './entry-store';
import { labRoster } from './lab-roster';
import { changeRecords } from './records';
import { rowKey, storedSubmissions, storeLab, storeTable } from './tables';

vi.mock('./database', () => ({ writeRecords: async () => {} }));

const table = {
  lab: { id: 'web', revision: 'r1', files: {} } as ClassLab,
  seconds: 60,
  regrade: false,
  history: 'h',
  usedAt: 0,
};

function cacheAsRelease110(source: string, points: number): void {
  const submission = {
    source,
    text: source,
    label: { name: 'Student A', sender: 'class-a', lab: 'web', date: '', release: '1.1.0' },
    verified: { score: { points, of: 3, passed: false }, runId: 'run' } as VerifiedResult,
  };
  changeRecords(
    new Map([[rowKey('web', submission), { table: 'web', submission, basis: '1.1.0 r1 811c9dc59747b28c false h' }]]),
  );
}

test('the grades that 1.1.0 cached count without a replay, are listed without twins, and go with their results', () => {
  storeLab(table);
  cacheAsRelease110('class/1', 1);
  cacheAsRelease110('class/auto-2', 2);
  cacheAsRelease110('class/3', 2);
  expect(storedSubmissions(table).some(({ verified }) => verified)).toBe(false);

  adoptCachedGrades();
  const submissions = storedSubmissions(table);
  expect(submissions.map(({ verified }) => verified?.score.points)).toEqual([1, 2, 2]);
  expect(labRoster('web', submissions).map(({ grade }) => grade?.points)).toEqual([undefined, 2]);

  storeTable(table, submissions.slice(2), submissions);
  expect(entriesIn().size).toBe(1);
});
