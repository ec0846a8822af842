import { strToU8 } from 'fflate';
import { expect, test, vi } from 'vitest';
import type { Syllabus } from '../../course/syllabus/model';
import type { VerifiedResult } from '../../engine/class/check';
import { asTranslated } from '../../text/translated';
import type { Submission } from '../roster/submissions';
import { backupText, readGradebookBackup, restoredEntries } from './backup';
import { gradeChanges } from './course-changes';
import { assignmentKey, commentKey, memberKey, ROSTER } from './entries';
import { gradebookCsv, gradebookOf } from './gradebook';
import { gradeEntries } from './member-grades';
import { rosterChanges } from './replace-roster';

type Entry = [string, string];

const course: Syllabus = {
  title: asTranslated(''),
  files: {},
  days: ['a', 'b'].map((id) => ({ activities: [{ kind: 'lab', id, title: asTranslated(id) }] })),
};

function result(name: string, sender: string, lab: string, points: number, date = '1'): Submission {
  const runId = `${sender} ${lab} ${date}`;
  const verified = { score: { points, of: 5, passed: points === 5 }, runId } as VerifiedResult;
  return { source: runId, text: runId, label: { name, sender, lab, date, release: '' }, verified };
}

const roster = (...names: string[]): Entry => [
  ROSTER,
  JSON.stringify(names.map((name, at) => ({ name, id: `00${at}`, email: '' }))),
];
const book = (results: Submission[], ...entries: Entry[]) => gradebookOf(results, new Map(entries), course, []);
const lines = (...given: Parameters<typeof book>) =>
  book(...given).rows.map(({ student, points, flags }) => [student[0].name, points, ...flags].join(' '));

test('matches names as students type them, and shows absentees and strangers', () => {
  const results = [
    result('jose diaz', 'x', 'a', 5),
    result('José Díaz', 'y', 'b', 2),
    result('001 김 민수', 'z', 'a', 1),
    result('Guest', 'g', 'a', 3),
  ];
  expect(lines(results, roster('Díaz, José', '김민수', 'Lee', 'Park'), [memberKey('class-1'), 'park'])).toEqual([
    'Díaz, José 7',
    '김민수 1',
    'Lee 0 absent',
    'Park 0 nothing',
    'Guest 3 unlisted',
  ]);
});

test('the best result counts, and only for the course’s activities', () => {
  expect(lines([result('Kim', 'x', 'a', 5), result('Kim', 'x', 'a', 1, '2'), result('Kim', 'x', 'other', 5)])).toEqual([
    'Kim 5',
  ]);
});

test.each([
  ['did the same lab', 'x', 'y', 'a'],
  ['have both joined the class', 'class-1', 'class-2', 'b'],
])('namesakes who %s stay apart until one is assigned', (_, first, second, lab) => {
  const results = [result('Kim', first, 'a', 2), result('Kim', second, lab, 5)];
  expect(lines(results, roster('Kim'))).toEqual(['Kim 0 nothing namesake', 'Kim 2 namesake', 'Kim 5 namesake']);
  const [listed = '', sender = ''] = book(results, roster('Kim')).rows.map(({ student }) => student[0].key);
  expect(lines(results, roster('Kim'), [assignmentKey(sender), listed])).toEqual(['Kim 2 namesake', 'Kim 5 namesake']);
});

test('a namesake who has only joined leaves the points on the roster', () => {
  expect(lines([result('Kim', 'class-2', 'a', 2)], roster('Kim'), [memberKey('class-1'), 'kim'])).toEqual([
    'Kim 2 namesake',
    'kim 0 nothing namesake',
  ]);
});

test('a comment survives a roster, and stays text in the CSV', () => {
  const results = [result('Kim', 'x', 'b', 5)];
  const comment: Entry = [commentKey(book(results).rows[0]?.student[0].key ?? ''), '=1+1'];
  expect(gradebookCsv(book(results, roster('Kim'), comment), 'en').split('\r\n')[1]).toBe(
    `"Kim","000",,1,5,,,,5,5,"Complete",,"'=1+1"`,
  );
});

test('a backup is read whole or refused', () => {
  const backup = { entries: [roster('Kim')], labs: [], results: [{ source: 's', text: 't' }] };
  const read = (text: string) => readGradebookBackup(strToU8(text));
  expect(read(backupText(backup))).toEqual(backup);
  expect(() => read(backupText({ ...backup, entries: [[ROSTER, '[1]']] }))).toThrow('damaged');
  expect(() => read('{"quorate":"gradebook","format":4}')).toThrow('newer release');
});

test.each([
  ['a corrected name', ['Kimm', 'Lee'], ['Ill 5', ' 0']],
  ['a new namesake', ['Kim', 'Lee', 'Kim'], ['Ill 5', ' 0', ' 0']],
  ['renumbered rows', ['Lee', 'Kim'], [' 0', 'Ill 5']],
])('comments and assigned results survive %s in the roster, also from a backup', (_, names, expected) => {
  const [results, before, after] = [[result('Guest', 'x', 'a', 5)], roster('Kim', 'Lee'), roster(...names)];
  const [kim = '', , guest = ''] = book(results, before).rows.map(({ student }) => student[0].key);
  const saved = new Map([before, [commentKey(kim), 'Ill'], [assignmentKey(guest), kim]]);
  const shown = (...entries: Entry[]) => book(results, ...entries).rows.map((row) => `${row.comment} ${row.points}`);
  expect(shown(...saved, ...rosterChanges(saved, after[1]))).toEqual(expected);
  expect(shown(after, ...restoredEntries(new Map([after]), saved))).toEqual(expected);
});

test('members and results follow a line through corrections of its name, also from a backup', () => {
  const results = [result('Kimm', 'class-1', 'a', 5), result('Le (001)', 'x', 'a', 2)];
  const saved = new Map([roster('Kimm', 'Le'), [memberKey('class-1'), 'Kimm']]);
  const corrected = roster('Kim', 'Lee');
  const entries = new Map(saved);
  for (const [, text] of [roster('Kym', 'Le'), corrected, corrected])
    for (const change of rosterChanges(entries, text, () => true)) entries.set(...change);

  expect(lines(results, ...entries)).toEqual(['Kim 5', 'Lee 2']);
  expect(lines(results, corrected, ...restoredEntries(new Map([corrected]), saved, () => true))).toEqual([
    'Kim 5',
    'Lee 2',
  ]);
  expect(gradebookCsv(book(results, ...entries), 'en')).toContain('Formerly listed as Kimm, Kym');
  expect(JSON.parse(backupText({ entries: [...entries], labs: [], results: [] })).format).toBe(3);
});

test('a newcomer with a leaver’s number gets none of their results, unless that is confirmed', () => {
  const results = [result('Cat', 'x', 'a', 5)];
  const saved = new Map([roster('Ann', 'Cat')]);
  const next = roster('Ann', 'Dan');
  const pointsOfDan = (...entries: Entry[]) => book(results, ...entries).rows[1]?.points;
  const confirm = vi.fn(() => false);

  expect(pointsOfDan(...rosterChanges(saved, next[1], confirm))).toBe(0);
  expect(confirm.mock.calls).toMatchObject([[{ from: 'Cat', to: 'Dan' }]]);
  expect(pointsOfDan(...rosterChanges(saved, next[1]))).toBe(0);
  expect(pointsOfDan(next, ...restoredEntries(new Map([next]), saved))).toBe(0);
  expect(pointsOfDan(...rosterChanges(saved, next[1], () => true))).toBe(5);
});

test('each new name is asked about, and a replaced student keeps what was given to their line', () => {
  const results = [result('Kitty', 'x', 'a', 5), result('Ane', 'y', 'a', 2)];
  const before = roster('Ane', 'Cat');
  const [, cat = '', kitty = ''] = book(results, before).rows.map(({ student }) => student[0].key);
  const saved = new Map([before, [commentKey(cat), 'Ill'], [assignmentKey(kitty), cat]]);

  const changes = rosterChanges(saved, roster('Ann', 'Dan')[1], ({ to }) => to === 'Ann');

  expect(book(results, ...saved, ...changes).rows.map((row) => [row.student[0].name, row.points, row.comment])).toEqual(
    [
      ['Ann', 2, ''],
      ['Dan', 0, ''],
      ['Kitty', 5, ''],
    ],
  );
});

test('namesakes keep their results when an inserted row renumbers them', () => {
  const results = [result('First', 'x', 'a', 5), result('Second', 'y', 'a', 2)];
  const before = roster('Kim', 'Kim');
  const [one = '', two = '', first = '', second = ''] = book(results, before).rows.map(({ student }) => student[0].key);
  const saved = new Map([before, [assignmentKey(first), one], [assignmentKey(second), two]]);

  const changes = rosterChanges(saved, roster('Ann', 'Kim', 'Kim')[1], () => false);

  expect(book(results, ...saved, ...changes).rows.map(({ points }) => points)).toEqual([0, 5, 2]);
});

test('namesakes with real IDs are told apart by those, even if they are consecutive', () => {
  const kims = (...ids: string[]) => JSON.stringify(ids.map((id) => ({ name: 'Kim', id, email: '' })));
  const before: Entry = [ROSTER, kims('2024001', '2024002')];
  const saved = new Map([before, [commentKey(book([], before).rows[1]?.student[0].key ?? ''), 'Ill']]);

  const changes = rosterChanges(saved, kims('2024002', '2024003'), () => false);

  expect(book([], ...saved, ...changes).rows.map(({ comment }) => comment)).toEqual(['Ill', '']);
});

test('a later student with a classmate’s former name doesn’t get their results', () => {
  const entries = new Map([roster('Kimm')]);
  for (const [, text] of [roster('Kim'), roster('Kim', 'Kimm')])
    for (const change of rosterChanges(entries, text, () => true)) entries.set(...change);

  expect(book([result('Kimm', 'x', 'a', 5)], ...entries).rows.map(({ points }) => points)).toEqual([0, 0, 5]);
});

test.each([
  ['Ill on Monday', 'Ill on Monday'],
  ['Late', 'Ill Late'],
])('restoring the comment %j repeats and loses nothing', (saved, merged) => {
  const comments = (text: string) => new Map([[commentKey('kim'), text]]);
  expect(restoredEntries(comments('Ill'), comments(saved))).toEqual([...comments(merged)]);
});

test('a pending result leaves the points open, unless another has full marks', () => {
  const pending = { ...result('Ann', 'x', 'a', 5, '2'), verified: undefined, pending: { seconds: 60, retries: 0 } };
  const csvWith = (points: number) => gradebookCsv(book([result('Ann', 'x', 'a', points), pending]), 'en');
  expect(csvWith(2)).toMatch(/"Ann",,,,,,,"Pending",.*Another result has earned 2 \/ 5/);
  expect(csvWith(5)).toContain('"Ann",,,1,5,5,5,"Complete"');
});

function scored(lab: string, points: number, passed: boolean, of = 5): Submission {
  const base = result('Kim', 'x', lab, points);
  return { ...base, verified: { ...base.verified!, score: { points, of, passed } } };
}

const ungraded = (lab: string, state = {}): Submission => ({
  ...result('Kim', 'x', lab, 0, '2'),
  verified: undefined,
  ...state,
});
const PENDING = { pending: { seconds: 60, retries: 0 } };
const REFUSED = { refused: { reason: 'unverified', about: '0.1.0' } };

test.each<[string, Submission[], completed: number | null, points: number | null]>([
  ['one of two labs passed', [scored('a', 5, true), scored('b', 4, false)], 1, 9],
  ['fractions', [scored('a', 0.1, false), scored('b', 0.24, false)], 0, 0.34],
  ['a pass, and a failure with more points', [scored('a', 3, true), scored('a', 4, false)], 1, 4],
  ['different maximums', [scored('a', 4, false, 10), scored('a', 3, false)], 0, 3],
  ['a refusal beside a grade', [scored('a', 1, false), ungraded('a', REFUSED)], 0, 1],
  ['a refused lab', [scored('a', 5, true), ungraded('b', REFUSED)], 1, 5],
  ['a lab that awaits its replay', [scored('a', 5, true), ungraded('b')], null, null],
  ['a refusal, and a result that awaits its replay', [ungraded('a', REFUSED), ungraded('a')], null, null],
  ['a pending result that may add points', [scored('a', 4, true), ungraded('a', PENDING)], null, null],
  ['a pending result that may add the pass', [scored('a', 5, false), ungraded('a', PENDING)], null, null],
  ['a pending result outside the course', [scored('a', 5, true), ungraded('other', PENDING)], 1, 5],
])('the totals with %s, in either order', (_, results, completed, points) => {
  expect(book(results).rows).toMatchObject([{ completed, points }]);
  expect(book(results.toReversed()).rows).toMatchObject([{ completed, points }]);
});

test('without a course every lab counts, and an unknown one holds no total back', () => {
  const results = [scored('a', 5, true), scored('other', 2, false), ungraded('unknown')];
  expect(gradebookOf(results, new Map(), null, []).rows).toMatchObject([{ completed: 1, points: 7 }]);
});

test.each([
  ['Kim', [0, 0, 5]],
  ['Kim 000', [5, 0]],
  ['001', [0, 5]],
  ['Kim 002', [0, 0, 5]],
])('with two Kims on the roster, a result of %j gives the points %j', (name, expected) => {
  expect(book([result(name, 'x', 'a', 5)], roster('Kim', 'Kim')).rows.map(({ points }) => points)).toEqual(expected);
});

test('a run that is continued in another browser stays with its student', () => {
  const continued = result('Kim', 'x', 'a', 5);
  const elsewhere = { ...continued, label: { ...continued.label!, sender: 'y' } };
  expect(lines([result('Kim', 'x', 'a', 2), result('Kim', 'x', 'a', 1, '2'), elsewhere])).toEqual(['Kim 5']);
});

test('a result that awaits its replay empties the cell and the totals, and the row says so', () => {
  expect(gradebookCsv(book([scored('a', 1, false), ungraded('a')]), 'en')).toMatch(
    /"Kim",,,,,,,"Not checked yet",.*has not been graded yet\. Another result has earned 1 \/ 5/,
  );
});

test.each([
  ['unread', '"Kim","000",,,,,,,,,,"Not all results had been read'],
  ['offline', '"Kim","000",,0,0,,,,,,,"The class server didn’t answer'],
] as const)('an export with the gap %s says so in every row', (gap, line) => {
  const csv = gradebookCsv(gradebookOf([], new Map([roster('Kim')]), course, [], { gap }), 'en');
  expect(csv).toContain(line);
  expect(csv.includes('Absent')).toBe(gap === 'offline');
});

test('compares two gradebooks by cell and by total', () => {
  const lee = result('Lee', 'y', 'a', 2);
  const changes = gradeChanges(book([scored('a', 4, false), lee]), book([scored('a', 4, true, 4), lee]));
  expect(changes).toMatchObject([
    {
      name: 'Kim',
      points: [4, 4],
      cells: [{ before: { best: { standing: 'open' } }, after: { best: { standing: 'passed' } } }],
    },
  ]);
});

test('a member is told their own grades, and not those that a namesake handed in', () => {
  const member: Entry = [memberKey('class-1'), 'Kim'];
  const gradebook = book([result('Kim', 'x', 'a', 5), result('Kim', 'class-1', 'b', 2)], member);
  expect(gradeEntries(gradebook, new Map([member])).map(([, text]) => JSON.parse(text))).toEqual([
    { b: { points: 2, of: 5, passed: false, isRecorded: true } },
  ]);
});
