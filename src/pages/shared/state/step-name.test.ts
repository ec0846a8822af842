import { expect, test } from 'vitest';
import { faultLabel } from '../../../engine/timeline/fault-label';
import type { Fault } from '../../../faults/fault';
import { en } from '../../messages/en';
import { ko } from '../../messages/ko';
import { stepName } from './step-name';

test.each([
  ['lab answer gone', 'your answer'],
  ['lab finish', 'grading'],
  ['halves', 'Split into halves'],
  ['heal all', 'clear all faults'],
  ['node1# lab answer gone 1004', undefined],
])('the undo step "%s" is named %s', (label, name) => {
  expect(stepName(label, en.terminal, 'en')).toBe(name);
});

const machine = 'n1';
const link = { kind: 'link', from: 'n1', to: 'n2' } as const;

const FAULTS: Fault[] = [
  ...(['on', 'off', 'reset', 'crash', 'shutdown', 'reboot', 'freeze', 'pause', 'thaw'] as const).map(
    (action): Fault => ({ kind: 'power', machine, action }),
  ),
  ...[true, false].flatMap((plugged): Fault[] => [
    { kind: 'cable', machine, nic: 'e0', plugged },
    { kind: 'cord', machine, pdu: '10.0.0.1', plugged },
  ]),
  ...[
    { cut: true },
    { cut: false },
    { loss: 5 },
    { delay: 9 },
    { loss: 5, delay: 9 },
    { flap: { down: 4, up: 9 } },
  ].map((effect): Fault => ({ ...link, ...effect })),
  ...(['kill', 'stop', 'continue'] as const).map((action): Fault => ({ kind: 'process', machine, name: 'p1', action })),
  ...(['fill', 'free', 'slow', 'fast'] as const).map((action): Fault => ({ kind: 'disk', machine, action })),
  ...(['fails', 'hangs', 'works'] as const).map((state): Fault => ({ kind: 'fence', machine, state })),
  { kind: 'split', island: ['n1', 'n2'] },
  { kind: 'load', machine, average: 8 },
];

test.each(FAULTS.map(faultLabel))('in Korean, "%s" keeps its machine and has no English word', (label) => {
  const name = stepName(label, ko.terminal, 'ko');

  expect(name).toContain('n1');
  expect(name).not.toMatch(/[a-z]{3}/);
});

test('a command that ends like a fault is not translated', () => {
  expect(stepName('node1# echo link: cut', ko.terminal, 'ko')).toBeUndefined();
});
