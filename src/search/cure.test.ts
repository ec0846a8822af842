import { expect, test } from 'vitest';
import { harmlessSchedules } from './cure';
import type { Explorer, Trial } from './explorer';
import type { Lead } from './finding';
import type { Harm } from './harm';

const DOWN: Harm = { kind: 'stays-down', service: 'db' };
const NO_NODE: Harm = { kind: 'no-node-left' };
const LOST: Harm = { kind: 'lost-writes', service: 'db', lost: 1, written: 2 };
const LEAD: Lead = { first: { kind: 'freeze', machine: 'a' }, second: { kind: 'reset', machine: 'b' }, atMs: 5000 };
const LAST_MS = 9000;

/** A cured cluster with two moments besides the lead's. It is harmless except at `oddMs`. */
function curedExcept(oddMs: number, odd: Partial<Trial> | null): Explorer {
  return {
    recovery: async () => ({ passes: [[1000], [LAST_MS]] }),
    try: async (_: Lead, atMs: number) => {
      const harmless: Trial = { atMs, harms: [], excused: [], end: 'played' };
      return atMs === oddMs ? odd && { ...harmless, ...odd } : harmless;
    },
  } as unknown as Explorer;
}

type Row = [title: string, cured: Harm, atMs: number, Partial<Trial> | null, schedules: number];

test.each<Row>([
  ['no run does harm', DOWN, LAST_MS, {}, 3],
  ['a run reaches a known harmless state', DOWN, LAST_MS, { end: 'merged' }, 3],
  ['a moment is impossible, which is not counted', DOWN, LAST_MS, null, 2],
  ['an outage saves the data', LOST, LEAD.atMs, { harms: [DOWN] }, 3],
  ['an excused outage saves the data', LOST, LEAD.atMs, { excused: [DOWN] }, 3],
  ['an outage at another moment is excused', DOWN, LAST_MS, { excused: [DOWN] }, 3],
])('a cure is proved if %s', async (_, harm, atMs, trial, schedules) => {
  expect(await harmlessSchedules(curedExcept(atMs, trial), LEAD, harm)).toEqual({ schedules, isAll: true });
});

test.each<Row>([
  ['the harm remains', LOST, LEAD.atMs, { harms: [LOST] }, 0],
  ['the harm has moved', DOWN, LAST_MS, { harms: [DOWN] }, 2],
  ['another outage takes its place', NO_NODE, LAST_MS, { harms: [DOWN] }, 2],
  ['writes are lost instead', DOWN, LAST_MS, { harms: [LOST] }, 2],
  ['the outage has only gained an excuse', NO_NODE, LEAD.atMs, { excused: [NO_NODE] }, 0],
  ['the service now stays down with an excuse', NO_NODE, LEAD.atMs, { excused: [DOWN] }, 0],
  ['a run is unfinished', DOWN, LAST_MS, { end: 'unfinished' }, 2],
])('a cure is not proved if %s', async (_, harm, atMs, trial, schedules) => {
  expect(await harmlessSchedules(curedExcept(atMs, trial), LEAD, harm)).toEqual({ schedules, isAll: false });
});

test.each([4200, 5800])('a narrow window is found again at %i ms, between two moments', async (atMs) => {
  const cured = curedExcept(atMs, { harms: [DOWN] });
  expect(await harmlessSchedules(cured, LEAD, DOWN, { fromMs: 4800, toMs: 5300 })).toMatchObject({ isAll: false });
});
