/** Tests rare outcomes found with random clusters. The expected values come from the real `crm_simulate`. */

import { expect, it } from 'vitest';
import { runScheduler } from '..';
import { dummy, ran, type TestCluster, testCib } from '../testcib';

const NOW = Date.UTC(2024, 2, 1, 12);
const LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';
const DEVICE = '<primitive id="fence" class="stonith" type="fence_xvm"/>';

const set = (kind: string, id: string, name: string, value: string) =>
  `<${kind} id="${id}-${name}s"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></${kind}>`;
const option = (id: string, name: string) => set('meta_attributes', id, name, 'true');
const on = (id: string, node: string, score = 'INFINITY') =>
  `<rsc_location id="l-${id}-${node}" rsc="${id}" node="${node}" score="${score}"/>`;

/** Maps each action in the transition graph to its inputs. */
function graph(cluster: TestCluster): Map<string, string[]> {
  const name = ({ operationKey, node }: { operationKey: string; node: string | null }) =>
    node ? `${operationKey} ${node}` : operationKey;
  const { synapses } = runScheduler(testCib(cluster), NOW).transition;
  return new Map(synapses.flatMap(({ actions, inputs }) => actions.map((each) => [name(each), inputs.map(name)])));
}

it('a resource moves without waiting for the unmanaged one that is ordered after it', () => {
  const actions = graph({
    resources: dummy('a') + dummy('b', { 'is-managed': 'false' }),
    constraints: `<rsc_order id="o" first="a" then="b"/>${on('a', 'node2')}`,
    history: { node1: ran('a', 'start') + ran('b', 'start') },
  });
  expect(actions.get('a_stop_0 node1')?.filter((each) => !each.includes('monitor'))).toEqual([]);
});

it("a group's start never ends if its member has failed on a node in maintenance", () => {
  const actions = graph({
    resources: `<group id="g">${dummy('a')}</group>`,
    attributes: { node1: { maintenance: 'true' } },
    history: { node1: ran('a', 'start', 1) },
  });
  expect(actions.get('g_running_0')).toContain('a_start_0 node1');
  expect(actions.has('a_start_0 node1')).toBe(false);
});

it('what is ordered after a failed resource with is-managed=false starts without waiting for it', () => {
  const actions = graph({
    resources: `<group id="g">${dummy('a', { 'is-managed': 'false' })}</group>${dummy('b')}`,
    constraints: `<rsc_order id="o" first="a" then="b"/>${on('b', 'node2')}`,
    history: { node1: ran('a', 'start', 1) },
  });
  expect(actions.get('b_start_0 node2')?.filter((each) => !each.includes('monitor'))).toEqual([]);
  expect(actions.has('g_running_0')).toBe(false);
});

it('a resource that moves stays until the probe that stands in for one on a guest', () => {
  const actions = graph({
    resources: dummy('vm', { 'remote-node': 'guest' }) + dummy('a'),
    constraints: on('a', 'node2'),
    history: { node1: ran('a', 'start') },
  });
  expect(actions.get('a_stop_0 node1')).toContain('vm_monitor_0 node3');
});

it('an interleaved instance loses its node if its promoted role has no partner there', () => {
  const actions = graph({
    resources: `<clone id="ka">${dummy('a')}</clone><clone id="kb">${dummy('b')}${option('kb', 'promotable')}${option('kb', 'interleave')}</clone>`,
    constraints: `<rsc_colocation id="c" rsc="kb" rsc-role="Promoted" with-rsc="ka" score="INFINITY"/>${on('ka', 'node2', '-INFINITY')}`,
  });
  const starts = [...actions.keys()].filter((each) => /^b:\d_start/.test(each));
  expect(starts.map((each) => each.split(' ')[1]).sort()).toEqual(['node1', 'node3']);
});

it('of equally roomy nodes with the ids 1 to 3, the third comes before the second', () => {
  const actions = graph({
    options: { 'placement-strategy': 'utilization' },
    resources: `<group id="g">${dummy('a')}${dummy('b', {}, set('utilization', 'b', 'cpu', '1'))}</group>`,
    constraints: on('a', 'node1', '-INFINITY'),
  });
  expect(actions.has('a_start_0 node3')).toBe(true);
});

it('a stopped resource of an opt-in cluster has no node to make room on', () => {
  const actions = graph({
    options: { 'placement-strategy': 'utilization', 'symmetric-cluster': 'false' },
    resources: dummy('a', { 'target-role': 'Stopped' }, set('utilization', 'a', 'cpu', '1')),
  });
  expect([...actions.keys()].filter((each) => !each.includes('monitor'))).toEqual([]);
});

it("a clone's stop doesn't wait for the fencing of a node in maintenance", () => {
  const actions = graph({
    options: { 'stonith-enabled': 'true' },
    resources: `${DEVICE}<clone id="k">${dummy('a')}</clone>`,
    attributes: { node1: { standby: 'on' }, node2: { maintenance: 'true' } },
    states: { node2: LOST },
    history: { node1: ran('a', 'start'), node2: ran('a', 'start') },
  });
  expect([actions.has('stonith-node2-reboot node2'), actions.get('k_stop_0')]).toEqual([true, []]);
});

it('a shutdown lock holds without fencing, too', () => {
  const starts = (lock: string) =>
    [
      ...graph({
        options: { 'shutdown-lock': 'true' },
        resources: dummy('a'),
        states: { node2: LEFT },
        history: { node2: ran('a', 'stop').replace('<lrm_resource ', `<lrm_resource ${lock} `) },
      }).keys(),
    ].filter((each) => each.includes('start'));
  expect([starts(''), starts('shutdown-lock="1709290000"')]).toEqual([['a_start_0 node1'], []]);
});

it('without quorum, a remote node whose connection has failed is fenced only if that has a place', () => {
  const connection = 'id="far" class="ocf" provider="pacemaker" type="remote"';
  const isFenced = (constraints: string) =>
    graph({
      quorum: false,
      options: { 'stonith-enabled': 'true' },
      resources: `${DEVICE}<primitive ${connection}/>`,
      constraints,
      remoteNodes: ['far'],
      history: { node1: ran('far', 'monitor', 1, 10_000).replace(/id="far" [^>]*/, connection) },
    }).has('stonith-far-reboot far');
  expect(isFenced('')).toBe(true);
  expect(isFenced(['node1', 'node2', 'node3'].map((node) => on('far', node, '-INFINITY')).join(''))).toBe(false);
});

it('a group that is also active on a node in maintenance stalls nothing if its place is elsewhere', () => {
  const actions = graph({
    resources: `<group id="g">${dummy('a')}</group>`,
    attributes: { node3: { maintenance: 'true' } },
    history: { node1: ran('a', 'start'), node3: ran('a', 'start') },
  });
  expect([...actions.keys()].filter((each) => each.startsWith('g_'))).toEqual([]);
});

const monitors = (id: string, ...ops: string[]) =>
  `<operations>${ops.map((op, at) => `<op id="${id}-op${at}" name="monitor" ${op}/>`).join('')}</operations>`;

it('an interleaved instance without its partner keeps its monitor on a node in maintenance', () => {
  const isCancelled = (partner: string) =>
    graph({
      resources: `<clone id="ka">${dummy('a')}</clone><clone id="kb">${dummy('b', {}, monitors('b', 'interval="10s"'))}${option('kb', 'interleave')}</clone>`,
      constraints: '<rsc_colocation id="c" rsc="kb" with-rsc="ka" score="INFINITY"/>',
      attributes: { node1: { maintenance: 'true' } },
      history: { node1: partner + ran('b', 'monitor', 0, 10_000) },
    }).has('b_monitor_10000 node1');
  expect([isCancelled(ran('a', 'start')), isCancelled('')]).toEqual([true, false]);
});

it('without quorum, demote has the monitor of an unmanaged cloned group expect the unpromoted role', () => {
  const member = dummy('a', {}, monitors('a', 'interval="10s" role="Promoted"', 'interval="11s" role="Unpromoted"'));
  const actions = graph({
    quorum: false,
    options: { 'no-quorum-policy': 'demote' },
    resources: `<clone id="k"><group id="g">${member}</group>${option('k', 'promotable')}${set('meta_attributes', 'k', 'is-managed', 'false')}</clone>`,
    history: { node1: ran('a', 'promote') },
  });
  expect(actions.has('a_monitor_11000 node1')).toBe(true);
});
