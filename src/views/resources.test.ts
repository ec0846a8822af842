import { describe, expect, test } from 'vitest';
import { dummy, ran, type TestCluster, testCib } from '../pacemaker/scheduler/testcib';
import type { World } from '../world/world';
import type { ClusterView, MachineView } from './cluster-view';
import { resourcesOf } from './resources';

const lost = 'in_ccm="false" crmd="offline" join="down" expected="down"';

function machine(name: string, members: readonly string[] | null, quorate = true): MachineView {
  const cluster: ClusterView | null = members && {
    nodeId: Number(name.slice(-1)),
    nodeName: name,
    site: 'lab',
    ringId: `1.${members.length}${members[0]}`,
    members,
    quorate,
    votes: members.length,
    expectedVotes: 3,
    quorum: 2,
    dc: members[0] ?? null,
    pacemaker: true,
  };
  const state = cluster ? 'member' : 'off';
  return { name, kind: 'guest', hostname: `${name}.example.com`, power: 'running', state, nics: [], cluster };
}

/** The resource views of a world that holds nothing but the given CIBs. */
function viewsOf(machines: readonly MachineView[], cibs: Record<string, TestCluster>) {
  const built = new Map(Object.values(cibs).map((cluster) => [cluster, testCib(cluster)]));
  const pacemaker = Object.fromEntries(
    Object.entries(cibs).map(([name, cluster]) => [
      name,
      { pacemaker: { cib: built.get(cluster), controller: { transition: null } } },
    ]),
  );
  const world = { now: 0, epoch: Date.UTC(2024, 2, 1), machines: pacemaker } as unknown as World;
  return resourcesOf(world, Object.fromEntries(machines.map((one) => [one.name, one])));
}

const all = ['node1', 'node2', 'node3'];
const vip = dummy('vip');
const resources = vip;

describe('resources in the view', () => {
  test('counts instances as pcs does: each member of a group, and each copy of a clone', () => {
    const cluster: TestCluster = {
      resources: `<group id="g">${dummy('a')}${dummy('b')}</group><clone id="c"><group id="h">${dummy('x')}${dummy('y')}</group></clone>`,
      history: { node1: ran('x', 'start') + ran('y', 'start'), node2: ran('x', 'start') },
    };
    const { resources: views } = viewsOf(
      all.map((name) => machine(name, all)),
      { node1: cluster },
    );
    expect(Object.values(views).map(({ id, instances }) => `${id} ${instances}`)).toEqual(['g 0', 'a 1', 'b 1', 'c 6']);
    expect(views.c?.places.map(({ instances }) => instances)).toEqual([2, 1]);
  });

  test('places each resource where the CIB says it is active', () => {
    const cluster: TestCluster = {
      resources: `<group id="g">${dummy('a')}${dummy('b')}</group>`,
      history: { node2: ran('a', 'start') },
    };
    const view = viewsOf(
      all.map((name) => machine(name, all)),
      { node1: cluster },
    );
    expect(Object.keys(view.resources)).toEqual(['g', 'a', 'b']);
    expect(view.resources.g).toMatchObject({
      kind: 'group',
      parts: ['a', 'b'],
      places: [{ machine: 'node2', state: 'started' }],
    });
    expect(view.resources.a).toMatchObject({ parent: 'g', places: [{ machine: 'node2' }], idle: null });
    expect(view.resources.b).toMatchObject({ places: [], idle: 'stopped' });
  });

  test('shows a resource on both sides of a split brain', () => {
    const machines = [
      machine('node1', ['node1', 'node2']),
      machine('node2', ['node1', 'node2']),
      machine('node3', ['node3'], false),
    ];
    const left: TestCluster = { resources, history: { node1: ran('vip', 'start') }, states: { node3: lost } };
    const right: TestCluster = {
      resources,
      history: { node3: ran('vip', 'start') },
      states: { node1: lost, node2: lost },
    };
    const { vip } = viewsOf(machines, { node1: left, node2: left, node3: right }).resources;
    expect(vip?.places.map(({ machine: at }) => at)).toEqual(['node1', 'node3']);
  });

  test('marks a resource on a vanished machine as lost', () => {
    const machines = [
      machine('node1', ['node1', 'node2']),
      machine('node2', ['node1', 'node2']),
      machine('node3', null),
    ];
    const cluster: TestCluster = { resources, history: { node3: ran('vip', 'start') } };
    expect(viewsOf(machines, { node1: cluster, node2: cluster }).resources.vip?.places).toEqual([
      { machine: 'node3', state: 'lost', instances: 1, managed: true },
    ]);
  });

  test('distinguishes blocked from disabled resources', () => {
    const machines = all.map((name) => machine(name, all));
    const failed = viewsOf(machines, { node1: { resources, history: { node1: ran('vip', 'stop', 1) } } });
    expect(failed.resources.vip?.places).toEqual([
      { machine: 'node1', state: 'blocked', instances: 1, managed: false },
    ]);
    const disabled = viewsOf(machines, { node1: { resources: dummy('vip', { 'target-role': 'Stopped' }) } });
    expect(disabled.resources.vip?.idle).toBe('disabled');
  });

  test('reports a hold when fencing is enabled without a device', () => {
    const machines = all.map((name) => machine(name, all));
    expect(viewsOf(machines, { node1: { resources, options: { 'stonith-enabled': 'true' } } }).hold).toBe('no-fencing');
    expect(viewsOf(machines, { node1: { options: { 'stonith-enabled': 'true' } } }).hold).toBeNull();
  });

  test('places a guest on its host and hides its implicit connection resource', () => {
    const guest = dummy('vm', { 'remote-node': 'inside' });
    const cluster: TestCluster = {
      resources: guest + vip,
      history: { node2: ran('vm', 'start') + ran('inside', 'start').replace(/type="Dummy"/g, 'type="remote"') },
    };
    const found = viewsOf(
      all.map((name) => machine(name, all)),
      { node1: cluster },
    ).resources;
    expect(found.vm?.places).toMatchObject([{ machine: 'node2' }]);
    expect(Object.keys(found)).toEqual(['vm', 'vip']);
  });

  test('is empty without a cluster', () => {
    expect(viewsOf([machine('node1', null)], {})).toEqual({ resources: {}, hold: null, sites: [] });
  });
});
