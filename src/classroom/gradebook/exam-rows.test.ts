import { expect, test } from 'vitest';
import { summaryEntry } from '../grades/sitting-results';
import { MEMBER_PREFIX } from '../live/protocol';
import { browsersKey, memberKey, ROSTER, uninvitedBrowsersKey } from './entries';
import { gradebookCsv, gradebookOf } from './gradebook';
import { unjoinedIn } from './unjoined';

const [A, D] = [`${MEMBER_PREFIX}a`, `${MEMBER_PREFIX}d`];
const MEMBERS: [string, string][] = [
  [memberKey(A), 'Student A'],
  [memberKey(D), 'Student D'],
];
const bookOf = (entries: [string, string][]) => gradebookOf([], new Map([...MEMBERS, ...entries]), null, []);

test('the CSV tells of another name in the browser of a student who has sat an exam', () => {
  const browsers: [string, string][] = [
    [browsersKey(A), '["one"]'],
    [uninvitedBrowsersKey(D), '["one"]'],
  ];
  const sitting = summaryEntry({ id: 's', student: A, name: 'Student A', lab: 'exam', number: 1, results: [] });

  expect(gradebookCsv(bookOf([...browsers, sitting]), 'en')).toMatch(/Student A.*Somebody joined as Student D/);
  expect(gradebookCsv(bookOf(browsers), 'en')).not.toContain('Somebody joined');
});

test('a namesake who has not joined is listed with their ID', () => {
  const roster = [
    { name: 'Student A', id: '1', email: '' },
    { name: 'Student B', id: '2', email: '' },
    { name: 'Student B', id: '3', email: '' },
    { name: 'Student C', id: '4', email: '' },
  ];
  const { rows } = bookOf([[ROSTER, JSON.stringify(roster)]]);

  expect(unjoinedIn(rows).map(({ name }) => name)).toEqual(['Student B (2)', 'Student B (3)', 'Student C']);
});
