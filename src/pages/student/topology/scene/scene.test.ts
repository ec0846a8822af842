import { expect, test } from 'vitest';
import type { LabView, PublicView } from '../../../../engine/view';
import type { ClientView, FaultView, MachineView } from '../../../../views/cluster-view';
import { copyOn, numbered, ordersView } from '../orders/testing';
import { clusterView, nodeNames, resourceOn } from '../testing';
import { equipmentIn, sceneOf } from './scene';
import { shownChips } from './services';
import { compareCopies, mirrorLinkOf } from './stores';

const pair = clusterView(nodeNames(2));
const trio = clusterView(nodeNames(3));
const node1 = trio.machines.node1 as MachineView;

const withMachine = (view: PublicView, machine: MachineView): PublicView => ({
  ...view,
  machines: { ...view.machines, [machine.name]: machine },
});

function withGoal(view: PublicView, en: string, { hidden = false, isDrill = false } = {}): PublicView {
  const goal = { id: 'goal', level: 'required', latched: false, text: { en, ko: '' }, hidden } as const;
  const lab: LabView = { id: 'lab', goals: [goal], machines: [], verdicts: [], hints: [], exam: null, isDrill };
  return { ...view, lab };
}

function withSecondNetwork(plugged: boolean): PublicView {
  const nic = { name: 'eth2', network: 'spare', plugged, up: true, addresses: [] };
  const spare = { name: 'spare', bridge: 'virbr2', address: null, active: true };
  return withMachine({ ...trio, networks: { ...trio.networks, spare } }, { ...node1, nics: [...node1.nics, nic] });
}

function mirrorWith(peers: string[]): PublicView {
  const volume = {
    name: 'r0',
    role: 'Secondary',
    disk: 'UpToDate',
    peers,
    isStandAlone: false,
    hasDiverged: false,
    sync: null,
  } as const;
  const nodes = Object.values(pair.machines).map((node): MachineView => ({ ...node, roles: ['drbd'], drbd: [volume] }));

  return nodes.reduce(withMachine, pair);
}

const cut = ([from, to]: number[]): FaultView => ({
  id: `${from} ${to}`,
  network: 'internal',
  from: `node${from}`,
  to: `node${to}`,
  verdict: 'drop',
  delayMs: 0,
  bothWays: true,
});

test('the overview leaves out what the details have: idle machines, votes and cords', () => {
  const view = withMachine(trio, { ...node1, name: 'idle', site: undefined, cluster: null });
  const overview = sceneOf(view);
  const details = sceneOf(view, { level: 'details' });

  expect([overview, details].map(({ sections }) => equipmentIn(sections).length)).toEqual([3, 4]);
  expect(overview).toMatchObject({ hasVotes: false, hasCords: false });
  expect(details).toMatchObject({ hasVotes: true, hasCords: true });
});

test('votes appear for a goal about quorum, a split, and a loss of quorum', () => {
  const hasVotes = (...partitions: string[][]) => sceneOf(clusterView(nodeNames(3), partitions)).hasVotes;

  expect(sceneOf(withGoal(trio, 'One side keeps quorum.')).hasVotes).toBe(true);
  expect(hasVotes(['node1'], ['node2', 'node3'])).toBe(true);
  expect(hasVotes(['node1'])).toBe(true);
  expect(hasVotes(['node2', 'node3'])).toBe(false);
});

test('a second network appears for a goal about it, or with a fault on it', () => {
  const views = [
    withSecondNetwork(true),
    withSecondNetwork(false),
    withGoal(withSecondNetwork(true), 'Add a second link.'),
  ];
  expect(views.map((view) => sceneOf(view).networks.has('spare'))).toEqual([false, true, true]);
});

test.each([{ hidden: true }, { isDrill: true }])('a goal adds nothing with %j', (secret) => {
  expect(sceneOf(withGoal(trio, 'Repair the quorum, a cable and the fence device.', secret))).toEqual(sceneOf(trio));
});

test('where faults are withheld, neither a goal nor a fault adds anything', () => {
  const idle = withMachine(trio, { ...node1, name: 'idle', site: undefined, cluster: null });
  const sealed = { ...idle, policy: { ...trio.policy, showsFaults: false } };
  const broken: PublicView = {
    ...sealed,
    faults: [cut([1, 2])],
    repairs: [{ kind: 'load', machine: 'idle', average: 0 }],
  };

  expect(sceneOf(withGoal(broken, 'Repair the quorum.'))).toEqual(sceneOf(sealed));
});

test.each([
  {
    cuts: [
      [1, 2],
      [1, 3],
    ],
    breaks: { before: ['node2'], isolated: [], pairs: [] },
  },
  {
    cuts: [
      [1, 2],
      [2, 3],
    ],
    breaks: { before: [], isolated: ['node2'], pairs: [] },
  },
  { cuts: [[1, 2]], breaks: { before: [], isolated: [], pairs: [['node1', 'node2']] } },
])('a cable is broken only where nothing passes: $cuts', ({ cuts, breaks }) => {
  expect(sceneOf({ ...trio, faults: cuts.map(cut) }).networks.get('internal')).toEqual(breaks);
});

test('two holders of one address each get a client, in their side’s colour', () => {
  const client: ClientView = {
    address: '10.0.0.9',
    port: null,
    client: 'host',
    servedBy: 'node2',
    holders: ['node1', 'node2'],
    problem: null,
    downSince: null,
    lastOutage: null,
  };
  const { clients, sides } = sceneOf({ ...clusterView(nodeNames(2), [['node1'], ['node2']]), clients: [client] });

  expect(clients.map(({ targets }) => targets)).toEqual([['node1'], ['node2']]);
  expect([...sides.values()]).toEqual(['a', 'b']);

  const unplugged = withMachine(pair, { ...node1, nics: node1.nics.map((nic) => ({ ...nic, plugged: false })) });
  expect(sceneOf({ ...unplugged, clients: [client] }).clients).toMatchObject([{ targets: ['node2'] }]);
});

test.each([
  ['same', copyOn('node2', numbered(1, 3))],
  ['behind', copyOn('node2', numbered(1, 2))],
  ['diverged', copyOn('node2', numbered(2, 4))],
  ['unknown', copyOn('node2', [], { unreadable: 'off' })],
])('two copies compare as %s', (comparison, copy) => {
  const view = { ...pair, orders: ordersView(numbered(1, 4), [copyOn('node1', numbered(1, 3)), copy]) };
  const [a, b] = sceneOf(view).stores;

  expect(a && b && compareCopies(view, a, b)).toBe(comparison);
});

test.each([
  { peers: ['node1', 'node2'], faults: [], isBroken: false },
  { peers: [], faults: [], isBroken: true },
  { peers: [], faults: [cut([1, 2])], isBroken: false },
])('a mirror has a break of its own only if no cut link explains it (%#)', ({ peers, faults, isBroken }) => {
  const view = { ...mirrorWith(peers), faults };
  const [a, b] = sceneOf(view).stores;

  expect(a && b && mirrorLinkOf(view, a, b) === 'broken').toBe(isBroken);
});

test.each([
  ['same', ['node1', 'node2']],
  ['unknown', []],
])('copies with equal orders compare as %s if their peers are %j', (comparison, peers) => {
  const all = numbered(1, 3);
  const view = { ...mirrorWith(peers), orders: ordersView(all, [copyOn('node1', all), copyOn('node2', all)]) };
  const [a, b] = sceneOf(view).stores;

  expect(a && b && compareCopies(view, a, b)).toBe(comparison);
});

test('every damaged disk is drawn, and no blank one beside them', () => {
  const blank = { id: 'blank', name: 'sdb', server: 'node3', network: null, size: 1, layers: [], users: [], keys: [] };
  const damaged = ['a', 'b', 'c', 'd'].map((id) => ({ ...blank, id, damage: { of: 'filesystem' } as const }));

  expect(sceneOf({ ...trio, disks: [blank, ...damaged] }).stores.map(({ disk }) => disk)).toEqual(damaged);
});

test('a disk that nobody serves stands out only where faults may be shown', () => {
  const disks = [{ id: 'd', name: 'sdb', server: '', network: null, size: 1, layers: [], users: [], keys: [] }];
  const storesWith = (showsFaults: boolean) =>
    sceneOf({ ...trio, disks, policy: { ...trio.policy, showsFaults } }).stores;

  expect([storesWith(true).length, storesWith(false).length]).toEqual([1, 0]);
});

test('a fence device appears when it fails, or for a goal about it', () => {
  const viewWith = (state: 'started' | 'failed'): PublicView => {
    const places = [{ machine: 'node1', state, instances: 1, managed: true }];
    return { ...trio, resources: { kvm: resourceOn('node1', 'kvm', { isFenceDevice: true, places }) } };
  };
  const views = [viewWith('started'), viewWith('failed'), withGoal(viewWith('started'), 'Create a fence device.')];

  expect(views.map((view) => shownChips(view, sceneOf(view), 'node1', null).chips.length)).toEqual([0, 1, 1]);
});
