import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import { afterAll, expect, test, vi } from 'vitest';
import { gradeCommand } from '../../../src/cli/grade';
import { type Grader, localGrader } from '../../../src/cli/grade/graders';
import { labCatalogue } from '../../../src/cli/labs';
import { readTranscript } from '../../../src/cli/transcript';
import { codeOf } from '../../../src/engine/class/code';
import { packZip } from '../../../src/lab/format/pack';
import { MONDAY, pathOf, resultOf } from '../../released/specimens';

const folder = mkdtempSync(join(tmpdir(), 'quorate-grade-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const grade = (...args: string[]) => gradeWith(localGrader, ...args);

async function gradeWith(makeGrader: () => Grader, ...args: string[]): Promise<[status: number, stdout: string]> {
  const spy = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    return [await gradeCommand([...args, '--jobs', '1'], makeGrader), spy.mock.calls.map(([text]) => text).join('')];
  } finally {
    spy.mockRestore();
  }
}

test('a course lab grades a code, and a file that is no result is listed as refused', async () => {
  const [status, stdout] = await grade(
    'first-cluster',
    codeOf(resultOf('first-full')),
    file('essay.txt', 'Hello'),
    '--json',
  );
  expect([
    status,
    ...stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  ]).toMatchObject([
    1,
    { standing: 'refused', points: null, refused: { reason: 'unreadable' } },
    { source: 'code 1', standing: 'passed', counts: true, points: 6, of: 6, tools: 'course' },
  ]);
});

test('a lab with steps gives a gradebook with a column for each exercise, which slides do not get', async () => {
  const slides = codeOf({ ...resultOf('first-full'), lab: 'whole-course--lvm--slides' });
  const [, stdout] = await grade('whole-course', slides, '--csv');
  const exercises = labCatalogue().parts.filter(({ of, kind }) => of === 'whole-course' && kind === 'exercise');

  const [headings = []] = Papa.parse<string[]>(stdout).data;
  expect(headings.filter((each) => each.endsWith(': Points'))).toEqual(
    exercises.map(({ title }) => `${title.en}: Points`),
  );
});

test.each([
  [200, [], [60, 240], { standing: 'passed', points: 6 }],
  [5000, [], [60, 240, 960], { standing: 'pending', points: null }],
  [200, ['--limit', '90'], [90], { standing: 'pending', points: null }],
])('a replay that needs %i s with %j is given %j s, and never refused', async (needed, options, limits, expected) => {
  const given: number[] = [];
  const slow: Grader = {
    close: async () => {},
    async grade(task, seconds) {
      given.push(seconds);
      return seconds < needed ? { refused: { reason: 'time', about: '' } } : localGrader().grade(task, seconds);
    },
  };
  const [, stdout] = await gradeWith(() => slow, 'first-cluster', codeOf(resultOf('first-full')), '--json', ...options);
  expect([given, JSON.parse(stdout)]).toMatchObject([limits, { ...expected, refused: null }]);
});

test('a zipped lab grades namesakes apart, with points in the goals’ columns', async () => {
  const results = ['monday-full', 'monday-namesake'].map((name) => pathOf(`${name}.result.json`));
  const [status, csv] = await grade(file('monday.zip', packZip(MONDAY)), ...results, '--csv');
  const rows = csv
    .split('\r\n')
    .slice(1, -1)
    .map((line) => line.split(',').slice(2, 7).map(Number));
  expect([status, rows.map(([points, of]) => `${points}/${of}`)]).toEqual([0, ['5/5', '1/5']]);
  for (const [points, , ...goals] of rows) expect(goals.reduce((sum, each) => sum + each)).toBe(points);
});

test.each([
  [['first-cluster'], 'at least one result'],
  [['nothing', 'a.json'], 'there is no lab "nothing"'],
  [['first-cluster', 'absent.json'], "can't read absent.json"],
  [['first-cluster', 'a.json', '--csv', '--json'], 'not both'],
])('%j is bad input', (args, message) => expect(grade(...args)).rejects.toThrow(message));

test('a transcript may mix plain and JSON lines', () => {
  const text = 'node1# cat <<EOF\n{"wait":1}\nEOF\n\n# A pause.\n{"wait":3}\nnode2# hostname\n';
  expect(readTranscript(file('mixed.txt', text))).toMatchObject([
    { cmd: 'cat <<EOF\n{"wait":1}\nEOF' },
    { seconds: 3 },
    { node: 'node2' },
  ]);
});
