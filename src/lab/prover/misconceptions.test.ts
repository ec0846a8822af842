import { expect, test } from 'vitest';
import { MISCONCEPTIONS_FILE } from '../format/files';
import { labRevision } from '../format/revision';
import { tinyLab } from '../grading/testing';
import { checkLab } from './check';

const lab = tinyLab([{ succeeds: 'node1# test -f /root/a' }, { succeeds: 'node1# test -f /root/b' }], {
  world: 'bare',
  tolerated: 'all',
});

const MISPLACED = {
  when: "file('node1', '/tmp/a') != ''",
  en: '/tmp is no place for it.',
  explains: ['g0'],
  attempts: [{ replace: { '/root/a': '/tmp/a' } }],
};

const filesWith = (...entries: object[]) => ({
  ...lab.files,
  'solution.sh': 'node1# echo 1 > /root/a\nnode1# echo 2 > /root/b\n',
  'right/copied.sh': 'node1# echo 1 > /srv/a; cp /srv/a /root/a; echo 2 > /root/b\n',
  [MISCONCEPTIONS_FILE]: entries.map((entry) => `- ${JSON.stringify({ ...MISPLACED, ...entry })}\n`).join(''),
});

const proofOf = (...entries: object[]) =>
  checkLab(filesWith(...entries), { find: async () => lab, only: ['misconception'] });

test('an attempt gets its explanation, and right work gets none', async () => {
  const { holds, findings } = await proofOf({});

  expect(holds).toBe(true);
  expect(findings.filter(({ kind }) => kind === 'misconception').map(({ demand }) => demand)).toEqual([
    'an attempt gets its explanation (wrong/misconceptions.yaml:1, 1)',
    'before.sh shows no misconception',
    'solution.sh shows no misconception',
    'right/copied.sh shows no misconception',
  ]);
});

test.each([
  [{ when: "file('node1', '/tmp/b') != ''" }, "fails g0, but doesn't have this effect"],
  [{ explains: ['g1'] }, "first fails g0, which explains doesn't list"],
  [{ attempts: [{ append: 'node1# echo 1 > /tmp/a' }] }, 'an attempt from this misconception passes'],
  [{ when: "file('node1', '/root/a') == ''" }, 'the state after before.sh has this effect too'],
  [{ when: "file('node1', '/root/b') != ''" }, 'the state after solution.sh has this effect too'],
  [{ when: `${MISPLACED.when} || file('node1', '/srv/a') != ''` }, 'the state after right/copied.sh has this effect'],
  [{ command: 'mkdir' }, "no line of an attempt contains this misconception's command"],
  [{ explains: ['g9'] }, 'there is no goal g9'],
  [{ common: 'fencing-of' }, 'there is no value fencing-of'],
  [{ when: undefined }, 'when is missing'],
  [{ en: undefined }, 'en is missing'],
])('%j fails the proof', async (entry, message) => {
  const { findings } = await proofOf(entry);

  expect(findings.find(({ holds }) => !holds)).toMatchObject({
    detail: expect.stringContaining(message),
    problems: [{ file: MISCONCEPTIONS_FILE, line: 1 }],
  });
});

test('an attempt that gets an earlier explanation fails the proof', async () => {
  const { findings } = await proofOf({}, { en: 'Another idea.' });

  expect(findings.filter(({ holds }) => !holds)).toMatchObject([
    { detail: 'an attempt gets the explanation in line 1', problems: [{ line: 2 }] },
  ]);
});

test('misconceptions are no part of a revision', () => {
  expect(labRevision(filesWith({}))).toBe(labRevision(lab.files));
});
