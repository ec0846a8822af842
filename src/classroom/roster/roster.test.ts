import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import type { GradedBy } from '../../engine/class/check';
import type { ExamResult } from '../../engine/ports';
import { RELEASE } from '../../kernel/release';
import { csvOf, csvText } from './csv';
import { countGradedByEarlierGoals, goalColumnsOf, goalSummaryOf, notesOf, rosterOf } from './roster';
import { type Submission, submissionsInFile } from './submissions';

const text = { ko: '', en: '' };
const goals = ['a', 'b'].map((id) => ({ id, level: 'required' as const, text }));

function submission(name: string, points: number, runId = name, date = ''): Submission {
  const verdicts = goals.map(
    ({ id }, at) => ({ goal: id, verdict: at < points ? 'met' : 'unmet', reason: text }) as const,
  );
  const score = { points, of: 2, passed: points === 2 };
  return {
    source: 'file',
    text: `${name} ${points} ${runId}`,
    label: { name, date, lab: '', release: '0.2.0' },
    verified: {
      verdicts,
      score,
      points: { a: Number(points > 0), b: Number(points > 1) },
      examPoints: 0,
      exam: null,
      elapsed: 0,
      steps: [],
      runId,
      otherValues: false,
    },
  };
}

test('each student counts once, at the first goal that is open; copies name each other', () => {
  const roster = rosterOf([
    submission('A', 1, 'x', '2'),
    submission('A', 0, 'x', '1'),
    submission('B', 1, 'x'),
    submission('C', 2),
    submission('D', 0),
  ]);
  expect(roster.map(({ copies }) => copies.join())).toEqual(['B', 'B', 'A', '', '']);
  expect(goalSummaryOf(goals, roster)).toMatchObject([
    { met: 3, of: 4, held: ['D'] },
    { met: 1, held: ['A', 'B'] },
  ]);
});

test('the summary knows how many of its results were graded by earlier goals', () => {
  const graded = (name: string, gradedBy: GradedBy): Submission => {
    const result = submission(name, 2, name, '1');
    return { ...result, verified: { ...result.verified!, gradedBy } };
  };
  const earned = { points: 2, of: 2, passed: true };
  const roster = rosterOf([
    graded('A', { kind: 'earlier', earned }),
    graded('B', { kind: 'released', release: '0.13.0', earned }),
    graded('C', { kind: 'regraded', lost: [] }),
    graded('D', { kind: 'equivalent' }),
    graded('E', { kind: 'earlier', earned }),
    submission('E', 2, 'E', '2'),
  ]);
  expect(countGradedByEarlierGoals(roster)).toBe(2);
});

test('an ID is written as it is, unless it would run as a formula', () => {
  const ids = ['02027001', '2027-12345', '=1+1', undefined].map((id) => ({ id }));

  expect(csvText([ids])).toBe(`\ufeff"02027001","2027-12345","'=1+1",\r\n`);
});

test.each([
  ['학생, "가"', '"학생, ""가"""'],
  ['=1+1', `"'=1+1"`],
  [' @A1', `"' @A1"`],
  ['007', `"'007"`],
  ['3-12', `"'3-12"`],
  ['20231234', '"20231234"'],
])('the name %s stays what it is in a spreadsheet', (name, cell) => {
  const [head, line] = csvOf(goals, rosterOf([submission(name, 1)]), 'ko').split('\r\n');
  expect(head).toMatch(/^\ufeff"이름"/);
  expect(line).toBe(`${cell},"미완료",1,2,1,0,,0,,"file",,"Quorate 0.2.0",,0`);
});

test('namesakes both count; a better result from one browser replaces the first, which keeps no points in the CSV', () => {
  const from = (sender: string, points: number, date: string): Submission => {
    const made = submission('A', points, date, date);
    return { ...made, label: made.label && { ...made.label, sender } };
  };
  const local = (hour: number) => new Date(2026, 2, 9, hour, 5).toISOString();
  const roster = rosterOf([from('x', 0, local(9)), from('y', 2, local(10)), from('x', 1, local(11))]);
  expect(roster.map(({ superseded, hasNamesake }) => [superseded, hasNamesake])).toEqual([
    [true, false],
    [false, true],
    [false, true],
  ]);
  const [, first, second] = csvOf(goals, roster, 'en').split('\r\n');
  expect(first).toMatch(/^"A","Superseded",,,,,,0,2026-03-09 09:05:00,/);
  expect(second).toMatch(/^"A","Complete",2,2,1,1,.*Both count/);
});

test('a zip gives a submission for each code and each file, but none for litter', async () => {
  const zip = zipSync({
    '반/chat.txt': strToU8('a: QR1.abc.Q b: QR1.def.Q'),
    'essay.txt': strToU8('no'),
    '.DS_Store': strToU8('x'),
  });
  const submissions = await submissionsInFile('all.zip', new Blob([new Uint8Array(zip)]));
  expect(submissions.map(({ source }) => source)).toEqual(['반/chat.txt (1)', '반/chat.txt (2)', 'essay.txt']);
  expect(await submissionsInFile('cut.zip', new Blob([zip.slice(0, 50)]))).toEqual([{ source: 'cut.zip', text: '' }]);
});

test('other values are noted only where labs were handed out by name', () => {
  const other = submission('A', 1);
  Object.assign(other.verified ?? {}, { otherValues: true });
  expect(rosterOf([other])[0]?.otherValues).toBe(false);
  expect(rosterOf([other, submission('B', 1)]).map(({ otherValues }) => otherValues)).toEqual([true, false]);
});

test('an unverified result shows what it records, and adds nothing to points or totals', () => {
  const { label, source, text } = submission('A', 2, 'x', '2');
  const unverified: Submission = {
    label,
    source,
    text,
    refused: { reason: 'unverified', about: '0.1.0' },
    recorded: { verdicts: { a: 'met', b: 'met' }, steps: [] },
  };
  const roster = rosterOf([unverified, submission('A', 1, 'x', '1')]);
  expect(roster).toMatchObject([{ standing: 'open', superseded: false }, { standing: 'unverified' }]);
  expect(goalSummaryOf(goals, roster)).toMatchObject([
    { met: 1, of: 1 },
    { met: 0, of: 1 },
  ]);
  expect(csvOf(goals, roster, 'en').split('\r\n')[2]).toMatch(
    /^"A","Not verified",,,,,,,.*"Made with release 0\.1\.0, not verified.*"a: met; b: met",$/,
  );
});

test.each([
  { reason: 'unverified', release: '0.2.0', names: '0.2.0' },
  { reason: 'crash', release: '0.2.0', names: '0.2.0' },
  { reason: 'unverified', release: RELEASE, names: undefined },
  { reason: 'edited', release: '0.2.0', names: undefined },
] as const)('a result of $release that is refused as $reason can be graded by $names', ({ reason, release, names }) => {
  const label = { name: 'A', date: '', lab: '', release };
  const notes = rosterOf([{ source: 'file', text: '', label, refused: { reason, about: '0.1.0' } }]).map((row) =>
    notesOf(row, 'en'),
  );

  expect(/open it in Quorate (\S+)\.$/.exec(notes.join())?.[1]).toBe(names);
});

test('the mode is the last column of a lab that has two, and unknown for a result that does not record it', () => {
  const recent = submission('A', 2);
  const roster = rosterOf([{ ...recent, label: { ...recent.label!, mode: 'challenge' } }, submission('B', 2)]);
  const lastCells = (csv: string) =>
    csv
      .trim()
      .split('\r\n')
      .map((line) => line.split(',').at(-1));
  expect(lastCells(csvOf(goals, roster, 'en', [], true))).toEqual(['"Mode"', '"challenge"', '"unknown"']);
  expect(csvOf(goals, roster, 'en')).not.toContain('Mode');
});

test.each([
  ['one name and one run', 'A', 'x', undefined, true],
  ['one name and one browser', 'A', 'y', 'browser', true],
  ['only a name', 'A', 'y', undefined, false],
  ['a run and a browser, but no name', 'B', 'x', 'browser', false],
])('whether the better of two results replaces the later if they share %s', (_, name, runId, sender, superseded) => {
  const results = [submission(name, 0, runId, '2'), submission('A', 2, 'x', '1')];
  const roster = rosterOf(results.map((each) => ({ ...each, label: { ...each.label!, sender } })));
  expect(roster).toMatchObject([
    { number: 1, superseded: false },
    { number: 0, superseded },
  ]);
});

test.each([
  ['waiting', {}],
  ['pending', { pending: { seconds: 60, retries: 1 } }],
  ['refused', { refused: { reason: 'backup' } }],
])('a later result that is %s replaces nothing', (standing, state) => {
  const later = { ...submission('A', 2, 'x', '2'), verified: undefined, ...state } as Submission;
  expect(rosterOf([submission('A', 2, 'x', '1'), later])).toMatchObject([
    { standing: 'passed', superseded: false },
    { standing, superseded: false },
  ]);
});

test('the notes say that a student gave a drill up', () => {
  const solved = submission('A', 2);
  const roster = rosterOf([{ ...solved, label: { ...solved.label!, gaveUp: true } }]);
  expect(csvOf(goals, roster, 'en')).toContain('Gave up');
  expect(csvOf(goals, rosterOf([solved]), 'en')).not.toContain('Gave up');
});

test('the result that counts tells of a later, worse sitting', () => {
  const first = submission('A', 2);
  const label = { ...first.label!, sender: 'a' };
  const roster = rosterOf([
    { ...first, label },
    { ...submission('A', 1), label: { ...label, sittings: 2 } },
  ]);

  expect(roster.filter(({ grade }) => grade).map((row) => notesOf(row, 'en'))).toEqual(['Sat this exam 2 times.']);
});

test('a grade that rests on something unjudged says so', () => {
  const half = submission('A', 1);
  const roster = rosterOf([{ ...half, verified: { ...half.verified!, isInDoubt: true } }, submission('B', 1)]);

  expect(roster.map((row) => notesOf(row, 'en'))).toEqual([expect.stringContaining('could not judge'), '']);
});

test('the columns of a drawn exam are the tasks that its students had', () => {
  const withPaper = (name: string, ...ids: string[]): Submission => {
    const plain = submission(name, 1);
    const ownGoals = ids.map((id) => ({ id, level: 'required' as const, text }));
    return { ...plain, verified: { ...plain.verified!, ownGoals } };
  };
  const roster = rosterOf([withPaper('A', 'a', 'home', 'fault'), withPaper('B', 'a', 'apart', 'fault')]);

  expect(goalColumnsOf(goals, roster).map(({ id }) => id)).toEqual(['a', 'home', 'apart', 'fault']);
  expect(goalColumnsOf(goals, rosterOf([submission('C', 1)]))).toEqual(goals);
});

test('a result with all the points that has not passed says why', () => {
  const detail = { ko: '', en: 'f1 has no recurring monitor.' };
  const trial = { id: 'weaknesses', title: text, verdict: 'failed', detail, headline: detail, watchedMs: 0 } as const;
  const unpassed = (name: string, exam: ExamResult | null): Submission => {
    const full = submission(name, 2);
    return { ...full, verified: { ...full.verified!, exam, score: { points: 2, of: 2, passed: false } } };
  };
  const results = [unpassed('A', { passed: false, faults: [trial] }), unpassed('B', null)];

  expect(rosterOf([...results, submission('C', 2), submission('D', 1)]).map((row) => notesOf(row, 'en'))).toEqual([
    expect.stringMatching(/a test that carries none .* f1 has no recurring monitor/),
    expect.stringContaining('a required goal that carries none'),
    '',
    '',
  ]);
});

test('the CSV calls a sitting passed or not passed, and a lab complete or not', () => {
  const sat = (name: string, points: number) => ({
    ...submission(name, points),
    sitting: { id: name, number: 1, isRunning: false },
  });
  const roster = rosterOf([sat('A', 2), sat('B', 1), submission('C', 2), submission('D', 1)]);

  const rows = csvOf(goals, roster, 'en').trim().split('\n').slice(1);

  expect(rows.map((row) => row.split(',')[1])).toEqual(['"Passed"', '"Not passed"', '"Complete"', '"Not complete"']);
});

test('a job that was still running is noted beside full points too', () => {
  const { verified, ...rest } = submission('A', 2);
  const ungraded = [{ kind: 'job', machine: 'node2', command: 'sleep 3000' }] as const;
  const roster = rosterOf([{ ...rest, verified: verified && { ...verified, ungraded } }]);

  expect(csvOf(goals, roster, 'en')).toContain('A background job on node2 was still running');
});
