import { expect, test } from 'vitest';
import type { Trial } from './explorer';
import type { Harm } from './harm';
import type { Sweep } from './plan';
import { Tally } from './tally';

const DOWN: Harm = { kind: 'stays-down', service: 'db' };
const ALONE: Sweep = { first: { kind: 'freeze', machine: 'a' }, pass: 0 };
const COARSE: Sweep = { ...ALONE, second: { kind: 'reset', machine: 'b' } };
const FINE: Sweep = { ...COARSE, pass: 1 };
const OTHER: Sweep = { ...ALONE, second: { kind: 'reboot', machine: 'b' } };
const LUCKY: Sweep = { ...FINE, chance: { seed: 1, leadMs: 0 } };
const PLAN = [ALONE, COARSE, OTHER, FINE];

const trial = (rest: Partial<Trial> = {}): Trial => ({ atMs: 0, harms: [], excused: [], end: 'played', ...rest });
const harmfulAt = (...times: number[]) => times.map((atMs) => trial({ atMs, harms: [DOWN] }));

test.each<[string, Sweep, Partial<Trial>]>([
  ['merged', COARSE, { end: 'merged' }],
  ['unfinished', COARSE, { end: 'unfinished' }],
  ['excused', COARSE, { excused: [DOWN] }],
  ['harmful', COARSE, { harms: [DOWN, DOWN] }],
  ['withChance', LUCKY, {}],
])('a schedule counts once as %s', (count, sweep, rest) => {
  const tally = new Tally(10, PLAN);
  tally.add(ALONE, [trial()]);
  tally.add(sweep, [trial(rest)]);

  const none = { merged: 0, unfinished: 0, excused: 0, harmful: 0, withChance: 0 };
  expect(tally.coverage).toMatchObject({ ...none, schedules: 2, [count]: 1 });
});

test.each([
  ['a single fault', 10, [ALONE], 0, 0],
  ['one of two passes', 10, [COARSE], 1, 0],
  ['both passes', 10, [COARSE, FINE], 1, 1],
  ['a pass with other luck', 10, [COARSE, LUCKY], 1, 0],
  ['a pass that the budget cuts short', 3, [COARSE, FINE], 1, 0],
  ['the whole plan', 10, PLAN, 2, 2],
])('the pairs that are covered after %s', (_, budget, sweeps, tried, complete) => {
  const tally = new Tally(budget, PLAN);
  for (const sweep of sweeps) tally.add(sweep, [trial(), trial()]);
  expect(tally.coverage.pairs).toEqual({ all: 2, tried, complete });
});

test('nothing beyond the budget counts', () => {
  const tally = new Tally(1, PLAN);
  tally.add(COARSE, [trial(), ...harmfulAt(1000)]);
  expect(tally.remaining).toBe(0);
  expect(tally.leads).toEqual([]);
});

test('each kind of harm gets its leads: single faults, and then two of each pair, the widest window first', () => {
  const tally = new Tally(100, PLAN);
  tally.add(COARSE, harmfulAt(1000, 1100, 1200));
  tally.add(OTHER, [...harmfulAt(5000, 7000), trial({ atMs: 9000, harms: [{ kind: 'no-node-left' }] })]);
  tally.add(ALONE, harmfulAt(0));

  expect(tally.leads.map(([kind, leads]) => [kind, leads.map(({ atMs }) => atMs)])).toEqual([
    ['stays-down', [0, 5000, 7000, 1000, 1100]],
    ['no-node-left', [9000]],
  ]);
  expect(tally.sightings.map(({ pair }) => pair)).toEqual([COARSE, OTHER]);
});
