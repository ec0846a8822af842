import { expect, test } from 'vitest';
import { LabError, problemText } from '../../lab/format/problem';
import type { Outcome } from '../../shell/tty';
import type { World } from '../../world/world';
import { COURSE_ERRATA, withAdded } from './course-errata';
import { noteOf } from './erratum';
import { findErratum } from './find-erratum';

const FILE = `- slide: NFS
  errata:
    - id: mine
      printed: node2# exportfs -z /srv
      command: '^exportfs -z (?<path>\\S+)$'
      output: invalid option
      why: There is no -z.
      fix: here# exportfs -v {{path}}
`;

function problemsOf(content: string): string {
  try {
    withAdded('mine.yaml', content);
    return '';
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return error.problems.map((problem) => problemText(problem, 'en')).join('\n');
  }
}

test('an added erratum follows the others of its slide, and one for a new slide comes last', () => {
  const ids = withAdded('mine.yaml', FILE).map(({ id }) => id);
  expect(ids[ids.indexOf('mine') - 1]).toBe(COURSE_ERRATA.findLast(({ slide }) => slide.en === 'NFS')?.id);
  expect(withAdded('mine.yaml', FILE.replace('NFS', 'Extra').replaceAll('\n', '\r\n')).at(-1)?.id).toBe('mine');
});

test('a typed line that is too costly to match is told so', async () => {
  const errata = withAdded('mine.yaml', FILE.replace('invalid option', String.raw`'^(a*)*\1!'`));
  const outcome = { line: 'exportfs -z /srv', machine: 'node2', status: 1, output: 'a'.repeat(60) } as Outcome;

  expect((await findErratum(errata, outcome, {} as World))?.why.en).toContain('mine exceeded the backtracking limit');
});

test('a correction takes the machine and the arguments of the typed line', () => {
  const [mine] = withAdded('mine.yaml', FILE).filter(({ id }) => id === 'mine');
  expect(mine && noteOf(mine, { machine: 'node3', command: 'exportfs  -z \\\n /a$&b' }).fix).toEqual([
    { machine: 'node3', command: 'exportfs -v /a$&b' },
  ]);
});

test.each([
  ['id: mine', 'id: osinfo', /^mine.yaml:3: .*"osinfo" is already in use/],
  ['why:', 'reason:', /mine.yaml:7: .*no field "reason"/],
  ['      why: There is no -z.\n', '', /why: this field is missing/],
  ['There is no -z.', '{en: No.}', /^mine.yaml:7: .*wrong form/],
  ['invalid option', '(invalid', /^mine.yaml:6: .*not a regular expression/],
  ['(?<path>\\S+)$', `(?<path>${'(.*)'.repeat(4)}${'(a?|b?)'.repeat(30)}\\2!)`, /^mine.yaml:5: .*backtracking limit/],
  ['invalid option', '.*', /^mine.yaml:6: .*any failure/],
  ["'^exportfs", "'^showmount", /^mine.yaml:5: .*does not match the printed command/],
  ['{{path}}', '{{constructor}}', /^mine.yaml:8: .*\{\{constructor\}\} has no value/],
  ['node2# ', '', /^mine.yaml:4: .*machine# command/],
  ['here# exportfs -v {{path}}', '"here# true\\e[201~\\r"', /^mine.yaml:8: .*control character/],
  ['  errata:', '\terrata:', /^mine.yaml:2: .*tab/i],
  [FILE, 'slide: NFS', /^mine.yaml:1: .*expected: array/],
])('replacing %j with %j is refused at its line', (from, to, expected) => {
  expect(problemsOf(FILE.replace(from, to))).toMatch(expected);
});
