import { expect, it } from 'vitest';
import { Fact, Solver } from './solver';

const facts = () => [new Fact<string>(), new Fact<string>(), new Fact<string>(), new Fact<string>()] as const;

it('follows a chain whatever the order of its rules, and ends on a loop', () => {
  const [a, b, c, unrelated] = facts();
  const solver = new Solver<string>();
  solver.addBatch([[{ when: [b], conclude: c, cause: 'b' }], [{ when: [c], conclude: a, cause: 'c' }]]);
  solver.addBatch([
    [{ when: [a], conclude: b, cause: 'a' }],
    [{ when: [a, unrelated], conclude: unrelated, cause: 'x' }],
  ]);
  a.assert('given');
  solver.solve();
  expect([a.cause, b.cause, c.cause, unrelated.cause]).toEqual(['given', 'a', 'b', null]);
  expect(b.turn).toBeLessThan(c.turn);
});

it('leaves a rule out while its exception holds', () => {
  const [given, exception, spared, concluded] = facts();
  const solver = new Solver<string>();
  given.assert('given');
  exception.assert('given');
  solver.addBatch([
    [
      { when: [given], unless: exception, conclude: spared, cause: 'rule' },
      { when: [given], unless: spared, conclude: concluded, cause: 'rule' },
    ],
  ]);
  solver.solve();
  expect([spared.holds, concluded.holds]).toEqual([false, true]);
});

it('counts given and concluded facts towards a tally', () => {
  const [a, b, never, two] = facts();
  const three = new Fact<string>();
  const solver = new Solver<string>();
  a.assert('given');
  solver.addTally([a, b, never], 2, two, 'two');
  solver.addTally([a, b, never], 3, three, 'three');
  expect(two.holds).toBe(false);
  solver.addBatch([[{ when: [a], conclude: b, cause: 'a' }]]);
  solver.solve();
  expect([two.cause, three.cause]).toEqual(['two', null]);
});
