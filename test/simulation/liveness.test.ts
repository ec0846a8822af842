import { expect, test } from 'vitest';
import type { Fault } from '../../src/faults/fault';
import { everydayIf } from '../../src/kernel/test-runs';
import type { Move } from './liveness/moves';
import { shrink } from './liveness/shrink';
import { worldOf } from './liveness/starts';
import { failureOf } from './liveness/walk';
import { searchLiveness } from './searches/liveness';

const start = (name: string) => worldOf({ name, tools: 'course' });
const fault = (fault: Fault, pause: number): Move => ({ step: { fault }, pause });
const typed = (node: string, cmd: string, pause: number): Move => ({ step: { node, cmd }, pause });
const freeze = (machine: string, pause: number) => fault({ kind: 'power', machine, action: 'freeze' }, pause);
const crash = (machine: string, pause: number) => fault({ kind: 'power', machine, action: 'crash' }, pause);
const heal = (pause: number) => fault({ kind: 'heal' }, pause);
const kill = (machine: string, name: string, pause: number) =>
  fault({ kind: 'process', machine, name, action: 'kill' }, pause);

/** Walks after which something once stayed stuck. Unlike seeds, they outlive a change of the generator. */
const REGRESSIONS: readonly (readonly [title: string, start: string, moves: readonly Move[]])[] = [
  ['a node is fenced while it rejoins', 'recorded', [kill('node2', 'pacemaker-based', 30)]],
  [
    'qnetd gives a frozen node up',
    'after-practice-qdevice',
    [typed('node1', 'pcs property set stonith-enabled=false', 0), freeze('node1', 120)],
  ],
  ['a node freezes while it looks for qnetd', 'after-practice-qdevice', [freeze('qdevice', 34), freeze('node2', 2)]],
  [
    'a short freeze covers the token timeout',
    'after-practice-pair',
    [crash('node1', 1.5), freeze('node2', 2), heal(100)],
  ],
  [
    'a short freeze covers the consensus timeout',
    'after-practice-pair',
    [crash('node1', 5), freeze('node2', 2), heal(100)],
  ],
  [
    'a DC sends an action to a node that has dropped it',
    'after-practice-trio',
    [
      fault({ kind: 'fence', machine: 'node3', state: 'fails' }, 0),
      fault({ kind: 'cable', machine: 'node3', nic: 'eth0', plugged: false }, 8),
      fault({ kind: 'process', machine: 'node3', name: 'corosync', action: 'stop' }, 90),
    ],
  ],
  [
    'a node whose name is not its host name freezes while corosync starts',
    'drill-pair',
    [
      typed('prod1', 'pcs cluster stop --all', 2),
      typed('prod2', 'systemctl start --no-block pacemaker', 0.1),
      freeze('prod2', 30),
    ],
  ],
  [
    "a refresh during a monitor's first run",
    'recorded',
    [
      typed('node1', 'pcs resource update app op_sleep=4', 30),
      typed('node1', 'pcs resource update app op monitor interval=60s', 1),
      typed('node1', 'pcs resource refresh', 30),
      typed('node1', 'pcs property set maintenance-mode=true', 30),
      typed('node1', 'pcs property set maintenance-mode=false', 0),
    ],
  ],
];

for (const seed of [554, 557])
  test(`the walk of seed ${seed} leaves nothing stuck`, everydayIf(seed === 554), async () => {
    await expect(searchLiveness(seed)).resolves.toBeUndefined();
  });

test.each(REGRESSIONS)('everything returns after %s', async (_title, name, moves) => {
  expect((await failureOf(await start(name), moves))?.error).toBeUndefined();
});

test('lasting damage is found, and shrunk to the move that did it', async () => {
  const world = await start('after-practice-qdevice');
  const damage = typed('node1', 'pcs resource disable website', 1);
  const failure = await failureOf(world, [freeze('qdevice', 1), damage, typed('node2', 'pcs resource cleanup', 1)]);

  expect(failure?.error.message).toMatch(/^everything returns.*- website Started/s);
  expect((await shrink(world, failure!)).moves).toEqual([damage]);
});
