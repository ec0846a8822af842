// docs/reference/judge.md: a guest is up while its system has booted and isn't paused.
import { expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import { guestProblem, type KnownGuest } from './guests';

const hosting = (state: string, rest = {}) =>
  ({ qemu: { 1: { name: 'shop', os: { state }, ...rest } } }) as unknown as Machine;

test.each([
  ['runs', [hosting('running')], undefined],
  ['boots', [hosting('booting')], 'booting'],
  ['is paused', [hosting('running', { isPaused: true })], 'paused'],
  ['has failed beside another guest', [hosting('running', { name: 'mail' }), hosting('failed')], 'failed'],
  ['works on one of two nodes', [hosting('failed'), hosting('running')], undefined],
])('the problem of a guest that %s', (_, nodes, state) => {
  const expected = state ? expect.objectContaining({ kind: 'guest', state }) : null;
  expect(guestProblem({ domain: 'shop' } as KnownGuest, nodes)).toEqual(expected);
});
