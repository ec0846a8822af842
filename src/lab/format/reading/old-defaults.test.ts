import { expect, test } from 'vitest';
import { tinyLab } from '../../grading/testing';
import { problemsOf } from '../read-lab';
import { STRESS_KINDS } from '../stress-kinds';

test.each([
  [{}, true],
  [{ format: 5 }, false],
  [{ format: 6 }, true],
  [{ format: 2, grading: 12 }, true],
  [{ format: 5, enforcesLabels: true }, true],
  [{ enforcesLabels: false }, false],
])('a lab with %j enforces labels: %s', (fields, isEnforced) => {
  expect(tinyLab(undefined, fields).enforcesLabels).toBe(isEnforced);
});

test.each([
  [{}, {}, true],
  [{ format: 7 }, {}, false],
  [{ format: 8 }, {}, true],
  [{ format: 7 }, { strict: true }, true],
  [{}, { strict: false }, false],
])('in a lab with %j, noWorse: %j is strict: %s', (fields, noWorse, isStrict) => {
  const exam = [{ id: 't', title: 'T', expect: [], noWorse }];

  expect(tinyLab(undefined, { ...fields, exam }).exam[0]?.noWorse?.isStrict).toBe(isStrict);
});

test("a lab of format 1 has today's notation, faults and test", () => {
  const goals = [{ checks: [{ survives: 'all' }, { reachable: 'apache|httpd' }], penalty: 10 }];
  const lab = tinyLab(goals, { format: 1, promises: [{ served: 'web', under: ['power-off'] }] });

  expect(lab.goals[0]?.checks[0]?.behaviour?.survives).toEqual(STRESS_KINDS);
  expect(lab.exam.map(({ id }) => id)).toEqual(['promise-1', 'weaknesses']);
});

test('an own trial that is called weaknesses keeps its id', () => {
  const exam = [{ id: 'weaknesses', title: 'T', expect: [{ text: 'E', holds: 'true' }] }];
  const lab = tinyLab(undefined, { format: 7, exam });

  expect(lab.exam.map(({ id, weaknesses }) => [id, Boolean(weaknesses)])).toEqual([
    ['weaknesses', false],
    ['other-weaknesses', true],
  ]);
  expect(problemsOf(lab.files)).toEqual([]);
});

test.each([
  [{ servedAt: { address: 'node1:80', from: 'node2', shows: 'Welcome' } }, 'shows needs a URL'],
  [{ withstands: ['fence-outage', 'reset'], after: [{ wait: 1 }] }, "can't be the first fault"],
])('a lab with %j opens, and its author is told', (check, message) => {
  const { files } = tinyLab([{ checks: [check] }], { format: 11 });

  expect(problemsOf(files).map((problem) => problem.message.en)).toEqual([expect.stringContaining(message)]);
});

test.each([{ format: 15 }, { grading: 15 }])('%j needs a newer release, whatever else the lab has', (fields) => {
  expect(() => tinyLab(undefined, { ...fields, newField: true })).toThrow(/^[^\n]*needs a newer release[^\n]*$/);
});
