import { expect, it } from 'vitest';
import type { FencingRequest, FencingStep, OfferedDevice } from '../../world/fencing';
import { candidatesFor } from './candidates';

function device(id: string, parameters: Record<string, string> = {}): OfferedDevice {
  return { id, configuration: { agent: 'fence_test', parameters, unfencing: false }, hasResponded: false };
}

const X = device('x');
const Y = device('y');
const VERIFIED_X = { ...X, hasResponded: true };
const ANY: FencingStep = { kind: 'any', action: 'off' };
const OFF_X: FencingStep = { kind: 'level', action: 'off', device: 'x' };
const RESTORE_X: FencingStep = { kind: 'restore', action: 'on', device: 'x' };

function candidates(offered: Record<string, OfferedDevice[]>, step: FencingStep, delayMs: number | null = 0) {
  const offers = Object.entries(offered).map(([machine, devices]) => ({ machine, devices }));
  const attempts = [{ machine: 'tried', step: OFF_X }];
  return candidatesFor(
    { action: 'reboot', offers, attempts, delayMs, timeoutMs: 60_000, targetMachine: 'target' } as FencingRequest,
    step,
  );
}

it.each([
  ['more devices, then the latest offer', { a: [X, Y], b: [X], c: [X, Y], d: [] }, ANY, 'c a b'],
  ['a verified device, and the target last', { a: [VERIFIED_X], b: [X, Y], target: [VERIFIED_X] }, ANY, 'a b target'],
  ["the step's device, once", { a: [X], b: [Y], tried: [X] }, OFF_X, 'a'],
  ['who may restore power', { tried: [X], target: [X] }, RESTORE_X, 'tried'],
])('nodes are ranked by %s', (_what, offers, step, order) => {
  expect(candidates(offers, step).map(({ machine }) => machine)).toEqual(order.split(' '));
});

it.each([
  [ANY, 0, 73_000],
  [OFF_X, 0, 13_000],
  [OFF_X, null, 10_000],
])('for %j with a requested delay of %s, a node needs %i ms', (step, delayMs, needsMs) => {
  const offers = { a: [device('x', { pcmk_off_timeout: '10s', pcmk_delay_max: '3s' }), Y] };
  expect(candidates(offers, step, delayMs)).toMatchObject([{ needsMs }]);
});
