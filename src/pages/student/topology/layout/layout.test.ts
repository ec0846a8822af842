import { expect, test } from 'vitest';
import type { PublicView } from '../../../../engine/view';
import type { MachineView } from '../../../../views/cluster-view';
import { NOTHING_PLANNED } from '../../outline/tally';
import { clusterView, nodeNames } from '../testing';
import { type Box, bottomOf, rightOf, type Size } from './geometry';
import { islandsOf } from './islands';
import { layOut } from './layout';
import { linkArcsOf } from './link-arcs';
import { networkOfAddress } from './networks';

const COLUMN = { width: 403, height: 560 };
const BOXES = [COLUMN, { width: 340, height: 700 }, { width: 1366, height: 580 }, { width: 1920, height: 900 }];

const roomOf = (view: PublicView, size: Size = COLUMN, plan = NOTHING_PLANNED) =>
  layOut(view, size, { clients: 1, floorLines: 1, networks: 'all', plan });
const placesOf = (view: PublicView, size?: Size) => roomOf(view, size).units.map(({ key, box }) => ({ key, box }));
const overlap = (a: Box, b: Box) =>
  a.left < rightOf(b) && b.left < rightOf(a) && a.top < bottomOf(b) && b.top < bottomOf(a);

test.each(BOXES)('2 to 16 machines fit into $width × $height without shrinking or overlapping', (size) => {
  for (let count = 2; count <= 16; count++) {
    const { width, height, scale, units, switches, clients, floor } = roomOf(clusterView(nodeNames(count)), size);
    expect(scale).toBeGreaterThanOrEqual(1);
    expect(width * scale).toBeLessThanOrEqual(size.width);
    expect(height * scale).toBeLessThanOrEqual(size.height);
    expect(units.map(({ ports }) => ports.length)).toEqual(Array(count).fill(1));

    const boxes = [...[...units, ...switches].map(({ box }) => box), ...clients, floor];
    expect(boxes.filter((box, at) => boxes.slice(at + 1).some((other) => overlap(box, other)))).toEqual([]);
  }
});

test.each(BOXES)('no failure or partition moves a machine in $width × $height', (size) => {
  for (let count = 2; count <= 16; count++) {
    const nodes = nodeNames(count);
    const alternating = [0, 1].map((side) => nodes.filter((_, at) => at % 2 === side));
    const intact = placesOf(clusterView(nodes), size);
    expect(intact.map(({ key }) => key)).toEqual(nodes);

    for (const partitions of [[nodes.slice(1)], alternating, []])
      expect(placesOf(clusterView(nodes, partitions), size)).toEqual(intact);
  }
});

test('an outline holds neither a dead node nor another partition', () => {
  const outlines = (...partitions: string[][]) =>
    islandsOf(roomOf(clusterView(nodeNames(3), partitions)).units).map(
      ({ first, last, isContinued }) => `${first.key}-${last.key}${isContinued ? ' continued' : ''}`,
    );
  expect(outlines(['node1', 'node3'])).toEqual(['node1-node1', 'node3-node3 continued']);
  expect(outlines(['node2', 'node3'])).toEqual(['node2-node3']);
  expect(outlines(['node1', 'node3'], ['node2'])).toEqual(['node1-node1', 'node2-node2', 'node3-node3 continued']);
});

test('machines outside the cluster stand below it, and a planned node beside the others', () => {
  const view = clusterView(nodeNames(2));
  const outside = (name: string, part: Partial<MachineView> = {}) => ({
    [name]: { ...(view.machines.node1 as MachineView), name, site: undefined, cluster: null, ...part },
  });
  const machines = { ...view.machines, ...outside('judge', { roles: ['qnetd'] }), ...outside('extra') };
  const kinds = (nodes: number) =>
    roomOf({ ...view, machines }, COLUMN, { ...NOTHING_PLANNED, nodes }).units.map(({ key, kind }) => `${key} ${kind}`);

  expect(kinds(0)).toEqual(['node1 node', 'node2 node', 'extra spare', 'judge witness']);
  expect(kinds(1)).toEqual(['node1 node', 'node2 node', 'extra node', 'judge witness']);
});

test('a cut link is drawn as cut, and neither links nor cables are drawn while faults are locked', () => {
  const fault = {
    id: 'f',
    network: 'internal',
    from: 'node3',
    to: 'node1',
    verdict: 'drop',
    delayMs: 0,
    bothWays: true,
  } as const;
  const view = { ...clusterView(nodeNames(3)), faults: [fault] };
  expect(linkArcsOf(view, roomOf(view)).map(({ state }) => state)).toEqual(['up', 'cut', 'up']);

  const locked: PublicView = { ...view, policy: { ...view.policy, showsFaults: false } };
  expect(linkArcsOf(locked, roomOf(locked))).toEqual([]);
  expect(roomOf(locked).omitted?.networks).toEqual(['internal']);
  expect(roomOf(locked).units.flatMap(({ ports }) => ports)).toEqual([]);
});

test('a client stays on its network while nobody has its address', () => {
  const view = clusterView(['a']);
  const machine = view.machines.a as MachineView;
  const front = { name: 'eno2', network: 'front', plugged: true, up: true, addresses: ['172.16.4.9/22'] };
  const machines = { a: { ...machine, nics: [...machine.nics, front] } };
  expect(networkOfAddress({ ...view, machines }, '172.16.7.200')).toBe('front');
  expect(networkOfAddress({ ...view, machines }, '10.0.0.200')).toBe('internal');
});

test('an array keeps its disks while it is off', () => {
  const view = clusterView(nodeNames(2));
  const san: MachineView = {
    ...(view.machines.node1 as MachineView),
    name: 'san',
    site: undefined,
    cluster: null,
    roles: ['target'],
  };
  const disk = { id: 'd', name: 'data', network: null, size: 1, layers: [], users: [], keys: [] };
  const arraysWith = (server: string) =>
    roomOf({ ...view, machines: { ...view.machines, san }, disks: [{ ...disk, server }] }).units.flatMap(
      ({ key, disks }) => (disks?.length ? key : []),
    );

  expect(['san', '', 'node1'].map(arraysWith)).toEqual([['san'], ['san'], ['shared disks']]);
});
