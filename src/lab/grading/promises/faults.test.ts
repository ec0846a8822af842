// The expectations come from "Faults" in docs/reference/promises.md.
import { expect, test } from 'vitest';
import { baselineOf } from '../../../analysis/stress/baseline';
import { startWorld } from '../../worlds/worlds';
import { promiseOf } from '../testing';
import { faultsOfKind, type SingleKind } from './faults';

const faultsIn = async (start: string, kind: SingleKind, on?: string[]) =>
  faultsOfKind(kind, promiseOf({ keepsQuorum: true, on }), await baselineOf(await startWorld(start, 1)));

test.each<[string, SingleKind, on: string[] | undefined, string[]]>([
  ['after-practice-pair', 'power-off', undefined, ['node1', 'node2']],
  ['after-practice-pair', 'standby', ['node2'], ['node2']],
  ['after-practice-pair', 'split', ['node2'], ['node1 node2']],
  ['after-practice-pair', 'kill', undefined, ['node1']],
  ['after-practice-pair', 'storage-path', undefined, []],
  ['after-practice-san', 'split', undefined, ['node1', 'node2', 'node3']],
  ['after-practice-san', 'storage-path', ['node2'], ['node2']],
  ['after-practice-qdevice', 'quorum-device', undefined, ['qdevice']],
  ['after-practice-qdevice', 'link', undefined, ['node1 qdevice', 'node2 qdevice']],
  ['ready', 'reboot', undefined, ['node1']],
])('in %s, %s on %j hits %j', async (start, kind, on, expected) => {
  const faults = await faultsIn(start, kind, on);
  expect(faults.map(({ machines }) => machines.toSorted().join(' ')).sort()).toEqual(expected);
});

test.each<[SingleKind, object]>([
  ['panic', { kind: 'power', action: 'crash' }],
  ['kill', { kind: 'process', action: 'kill', resource: 'website' }],
  ['uplink', { kind: 'cable', nic: 'eth1', plugged: false }],
])('%s injects %j', async (kind, fault) => {
  expect(await faultsIn('after-practice-pair', kind, ['node1'])).toMatchObject([
    { injections: [{ machine: 'node1', ...fault }] },
  ]);
});

test.each([
  [undefined, ['node1', 'node2']],
  [['node3'], ['node3']],
])('where node3 serves the shared disks, a fault on %j hits %j', async (on, expected) => {
  const { topology, ...rest } = await baselineOf(await startWorld('after-practice-san', 1));
  const paths = topology.paths.map((path) => ({ ...path, server: 'node3' }));
  const faults = faultsOfKind('freeze', promiseOf({ served: 'web', on }), {
    ...rest,
    topology: { ...topology, paths },
  });
  expect(faults.flatMap(({ machines }) => machines)).toEqual(expected);
});
