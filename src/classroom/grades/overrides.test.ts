import { expect, test } from 'vitest';
import type { VerifiedResult } from '../../engine/class/check';
import { asTranslated } from '../../text/translated';
import { backupText, readGradebookBackup } from '../gradebook/backup';
import { memberKey, ROSTER } from '../gradebook/entries';
import { gradebookCsv, gradebookOf } from '../gradebook/gradebook';
import { gradeEntries } from '../gradebook/member-grades';
import { rosterChanges } from '../gradebook/replace-roster';
import type { Student } from '../gradebook/students';
import { csvOf } from '../roster/csv';
import type { Submission } from '../roster/submissions';
import { overrideList, overridesCsv } from './override-list';
import { overrideEntry } from './overrides';

const score = (points: number, of = 4) => ({ points, of, passed: points === of });
const label = { name: 'Student A', sender: 'class-a', lab: 'web', date: '', release: '' };
const result = (points: number, of?: number): Submission => ({
  source: 'a',
  text: '',
  label,
  verified: { score: score(points, of) } as VerifiedResult,
});
const roster = (name: string) => JSON.stringify([{ name, id: '7', email: '' }]);

function classWith(...initial: [string, string][]) {
  const entries = new Map(initial);
  const book = (...results: Submission[]) =>
    gradebookOf(results, entries, null, [{ id: 'web', title: asTranslated('Web') }]);
  const change = (points: number | undefined, reason: string, at = 0) => {
    const to = points === undefined ? undefined : score(points);
    entries.set(...overrideEntry(entries, book().rows[0]?.student as Student, { lab: 'web', at, to, reason }));
  };
  return { entries, book, change };
}

test('a changed grade is the same in every view, outlasts better work and corrections, and can be undone', () => {
  const { entries, book, change } = classWith([memberKey('class-a'), 'Student A']);
  const told = () => JSON.parse(gradeEntries(book(result(4)), entries)[0]?.[1] ?? '').web;

  change(1, '=copied', 5_000);
  const changed = book(result(4));
  expect(gradebookCsv(changed, 'en')).toContain('0,1,1,4,"Not complete","Web: Changed by the instructor: “=copied”.');
  expect(csvOf([], changed.rows[0]?.cells[0]?.results ?? [], 'en')).toContain('"Not complete",1,4');
  expect(told()).toMatchObject({ ...score(1), change: { reason: '=copied' } });
  expect(book(result(8, 8), { source: 'waiting', text: '', label }).rows[0]?.points).toBe(2);

  // The instructor's clock has gone back.
  change(undefined, 'My mistake', 1_000);
  expect(told()).toMatchObject({ ...score(4), change: { reason: 'My mistake', isUndone: true } });
  expect(overridesCsv(book(result(4)), 'en')).toMatch(
    /"1 \/ 4 \(Not complete\)","'=copied"\r\n.*"Change undone","My mistake"/,
  );
});

test('a student without results can get a grade, which follows their line of the roster', () => {
  const { entries, book, change } = classWith([ROSTER, roster('Studnet B')]);
  change(4, 'Oral exam');
  for (const entry of rosterChanges(entries, roster('Student B'))) entries.set(...entry);

  expect(book().rows).toMatchObject([{ student: [{ name: 'Student B' }], points: 4, completed: 1, flags: [] }]);
});

test.each([
  ['the class', memberKey('class-a'), 'Student A'],
  ['the roster', ROSTER, roster('Student A')],
])('a student who is removed from %s keeps a given grade until it is undone', (_, key, value) => {
  const { entries, book, change } = classWith([key, value]);
  change(3, 'Oral exam');
  entries.set(key, '');
  expect(book().rows).toMatchObject([{ student: [{ name: 'Student A' }], points: 3 }]);
  expect(overridesCsv(book(), 'en')).toContain('Oral exam');

  change(undefined, 'Left the course');
  expect(book().rows).toEqual([]);
});

test('a grade for a line of the roster is told to the student who joins later, and to no classmate', () => {
  const { entries, book, change } = classWith([ROSTER, roster('Student B')]);
  change(3, 'Oral exam');
  entries.set(memberKey('class-a'), 'Student A').set(memberKey('class-b'), 'student b');

  expect(gradeEntries(book(), entries).map(([key, text]) => [key, JSON.parse(text)])).toMatchObject([
    ['grades/class-b', { web: { points: 3, change: { reason: 'Oral exam' } } }],
  ]);
});

test.each(['admitted/x', 'served-exams', 'override/x', 'graded/x', 'sat/x', 'received/x', 'inherited/x', 'grades/x'])(
  'a backup with a damaged %s is refused',
  (key) => {
    const text = backupText({ entries: [[key, 'null']], labs: [], results: [] });
    expect(() => readGradebookBackup(Buffer.from(text))).toThrow('damaged');
  },
);

test('a student is told whether a better result still counts', () => {
  const { entries, book } = classWith([memberKey('class-a'), 'Student A']);
  const student = book().rows[0]?.student as Student;
  entries.set(...overrideEntry(entries, student, { lab: 'web', at: 0, to: score(2), isMinimum: true, reason: 'Oral' }));

  expect(JSON.parse(gradeEntries(book(result(1)), entries)[0]?.[1] ?? '').web.change.isMinimum).toBe(true);
});

test('the list of changes calls a failed exam not passed', () => {
  const { book, change } = classWith([memberKey('class-a'), 'Student A']);
  change(1, 'Copied');

  expect(overrideList(book(), 'en', ['web'])[0]).toContain('1 / 4 (Not passed)');
});
