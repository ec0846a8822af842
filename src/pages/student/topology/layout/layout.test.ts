import { expect, test } from 'vitest';
import type { PublicView } from '../../../../engine/view';
import type { MachineView } from '../../../../views/cluster-view';
import { NOTHING_PLANNED } from '../../outline/tally';
import { copyOn, ordersView } from '../orders/testing';
import { sectionsOf } from '../scene/equipment';
import { networkOfAddress } from '../scene/networks';
import { equipmentIn, type SceneOptions, sceneOf } from '../scene/scene';
import { clusterView, nodeNames } from '../testing';
import { cableRoute } from './cable-routes';
import { type Box, bottomOf, rightOf, type Size } from './geometry';
import { islandsOf } from './islands';
import { layOut } from './layout';
import { linkArcsOf } from './link-arcs';
import { HANDLE_RADIUS, handleOf, withRoomForHandle } from './link-handles';
import { clientRoute } from './routes';

const COLUMN = { width: 403, height: 560 };
const BOXES = [COLUMN, { width: 340, height: 700 }, { width: 1366, height: 580 }, { width: 1920, height: 900 }];

const LEVELS = ['overview', 'details'] as const;
const CASES = BOXES.flatMap((size) => LEVELS.map((level) => ({ ...size, level })));

const roomOf = (view: PublicView, size: Size = COLUMN, options: SceneOptions = { level: 'details' }) =>
  layOut(view, sceneOf(view, options), size);
const linksOf = (view: PublicView, level: SceneOptions['level']) =>
  linkArcsOf(view, sceneOf(view, { level }), roomOf(view, COLUMN, { level }));
const overlap = (a: Box, b: Box) =>
  a.left < rightOf(b) && b.left < rightOf(a) && a.top < bottomOf(b) && b.top < bottomOf(a);

test.each(CASES)('2 to 16 machines fit into $width × $height without shrinking or overlapping ($level)', (given) => {
  for (let count = 2; count <= 16; count++) {
    const view = { ...clusterView(nodeNames(count)), orders: ordersView([], []) };
    const { width, height, scale, units, rails, clients, floor } = roomOf(view, given, given);
    expect(clients).toHaveLength(1);
    expect(scale).toBeGreaterThanOrEqual(1);
    expect(width * scale).toBeLessThanOrEqual(given.width);
    expect(height * scale).toBeLessThanOrEqual(given.height);

    // In the overview, a pair has only the link between its machines.
    const cables = count === 2 && given.level === 'overview' ? 0 : 1;
    expect(units.map(({ ports }) => ports.length)).toEqual(Array(count).fill(cables));

    const boxes = [
      ...[...units, ...clients].map(({ box }) => box),
      ...rails.flatMap(({ label }) => label ?? []),
      floor,
    ];
    expect(boxes.filter((box) => box.left < 0 || rightOf(box) > width)).toEqual([]);
    expect(boxes.filter((box, at) => boxes.slice(at + 1).some((other) => overlap(box, other)))).toEqual([]);
  }
});

test.each(CASES)('in $width × $height a failure moves no machine, and a split only parts them ($level)', (given) => {
  for (let count = 2; count <= 16; count++) {
    const nodes = nodeNames(count);
    const unitsOf = (...partitions: string[][]) => roomOf(clusterView(nodes, partitions), given, given).units;
    const placesOf = (...partitions: string[][]) => unitsOf(...partitions).map(({ box }) => box);
    expect(placesOf(nodes.slice(1))).toEqual(placesOf(nodes));
    expect(placesOf()).toEqual(placesOf(nodes));

    const alternating = [0, 1].map((side) => nodes.filter((_, at) => at % 2 === side));
    const firstGap = ([a, b]: Box[]) => (a && b ? Math.max(b.left - rightOf(a), b.top - bottomOf(a)) : 0);
    expect(unitsOf(...alternating).map(({ key }) => key)).toEqual(nodes);
    expect(firstGap(placesOf(...alternating))).toBeGreaterThan(firstGap(placesOf(nodes)));
  }
});

test('a node that is cut off between two others has a gap on both sides', () => {
  const gapsOf = (...partitions: string[][]) => {
    const boxes = roomOf(clusterView(nodeNames(3), partitions), COLUMN, {}).units.map(({ box }) => box);
    return boxes.slice(1).map((box, at) => box.top - bottomOf(boxes[at]!));
  };
  const [whole = 0] = gapsOf(nodeNames(3));

  expect(gapsOf(['node1', 'node3'], ['node2']).map((gap) => gap > whole)).toEqual([true, true]);
  expect(gapsOf(['node1'], ['node2', 'node3']).map((gap) => gap > whole)).toEqual([true, false]);
});

test("a client's line shares only the cable of its own network", () => {
  const view = { ...clusterView(nodeNames(3)), orders: ordersView([], []) };
  const scene = sceneOf(view, {});
  const layout = layOut(view, scene, COLUMN);
  const unit = layout.units[0]!;
  const endOn = (network: string) => {
    const client = { ...layout.clients[0]!, isServed: true, network };
    return clientRoute({ ...layout, clients: [client] }, scene, client, unit).at(-1);
  };
  const socket = cableRoute(layout, unit, unit.ports[0]).at(-1);

  expect(endOn(unit.ports[0]!.network)).toEqual(socket);
  expect(endOn('other')).not.toEqual(socket);
});

test('machines stand in a row where it fits, and a mirrored pair does so in a narrow column too', () => {
  const isRow = (view: PublicView, size: Size) => roomOf(view, size, {}).isRow;
  const pair = clusterView(nodeNames(2));
  const orders = ordersView([], [copyOn('node1', []), copyOn('node2', [])]);

  expect([3, 7].map((count) => isRow(clusterView(nodeNames(count)), { width: 700, height: 330 }))).toEqual([
    true,
    false,
  ]);
  expect([pair, { ...pair, orders }].map((view) => isRow(view, { width: 360, height: 560 }))).toEqual([false, true]);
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
    roomOf({ ...view, machines }, COLUMN, { level: 'details', plan: { ...NOTHING_PLANNED, nodes } }).units.map(
      ({ key, kind }) => `${key} ${kind}`,
    );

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
  expect(linksOf(view, 'details').map(({ state }) => state)).toEqual(['up', 'cut', 'up']);
  expect(linksOf(view, 'overview')).toMatchObject([{ from: 'node1', to: 'node3', state: 'cut' }]);

  const locked: PublicView = { ...view, policy: { ...view.policy, showsFaults: false } };
  expect(linksOf(locked, 'details')).toEqual([]);
  expect(roomOf(locked).rails).toEqual([]);
  expect(roomOf(locked).units.flatMap(({ ports }) => ports)).toEqual([]);
});

test('a pair with two rings has a link on each, which is cut alone', () => {
  const view = clusterView(nodeNames(2));
  const node1 = { ...(view.machines.node1 as MachineView), rings: ['internal', 'heartbeat'] };
  const links = linksOf({ ...view, machines: { ...view.machines, node1 } }, 'overview');

  expect(links.map(({ network }) => network)).toEqual(['internal', 'heartbeat']);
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
    equipmentIn(sectionsOf({ ...view, machines: { ...view.machines, san }, disks: [{ ...disk, server }] })).flatMap(
      ({ key, disks }) => (disks?.length ? key : []),
    );

  expect(['san', '', 'node1'].map(arraysWith)).toEqual([['san'], ['san'], ['shared disks']]);
});

test('links have handles where there is room, and no two overlap', () => {
  const view = clusterView(nodeNames(4));
  const handlesAt = (height: number) => {
    const arcs = linkArcsOf(view, sceneOf(view, { level: 'details' }), roomOf(view, { ...COLUMN, height }));
    const size = { width: 2 * HANDLE_RADIUS, height: 2 * HANDLE_RADIUS };
    return withRoomForHandle(arcs)
      .map(handleOf)
      .map(([left, top]) => ({ left, top, ...size }));
  };

  expect(handlesAt(COLUMN.height)).toHaveLength(6);

  const tight = handlesAt(200);
  expect(tight.length).toBeGreaterThan(2);
  expect(tight.filter((box, at) => tight.slice(at + 1).some((other) => overlap(box, other)))).toEqual([]);
});
