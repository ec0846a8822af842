import { expect, it } from 'vitest';
import type { Step } from './driver';
import { healingViolations } from './searches/healing';

const split = (...island: string[]): Step => ({ fault: { kind: 'split', network: 'internal', island } });

/** Schedules from which the simulated cluster once failed to recover. */
const REGRESSIONS: readonly (readonly [name: string, nodes: number, steps: readonly Step[]])[] = [
  ['a split of five seconds', 3, [split('node1', 'node3'), { wait: 5 }]],
  ['a split into three', 4, [split('node2', 'node3'), { wait: 60 }, split('node1'), { wait: 30 }]],
  ['systemctl restart corosync', 4, [{ wait: 25 }, { node: 'node2', cmd: 'systemctl restart corosync' }, { wait: 10 }]],
  [
    'a boot with the cable out',
    3,
    [
      { fault: { kind: 'cable', machine: 'node2', nic: 'eth1', plugged: false } },
      { fault: { kind: 'power', machine: 'node2', action: 'reset' } },
      { wait: 10 },
    ],
  ],
];

it.each(REGRESSIONS)('a cluster without fencing recovers from %s', async (_, nodes, steps) => {
  expect(await healingViolations(nodes, steps)).toEqual([]);
});
