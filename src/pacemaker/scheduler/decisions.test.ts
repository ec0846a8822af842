/**
 * Tests each experimentally derived scheduling rule on a small cluster. The expected values come from the real
 * `crm_simulate`.
 */

import { describe, expect, it } from 'vitest';
import { parseXml } from '../../xml/parse';
import { descendant } from '../../xml/walk';
import { statusLines } from '../display/cluster-text';
import { runScheduler } from '.';
import { transitionSummary } from './graph/summary';
import { readStatus } from './state';
import { parameterDigest } from './state/status/digests';
import { dummy, ran, type TestCluster, testCib } from './testcib';

const NOW = Date.UTC(2024, 2, 1, 12);
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';
const LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const DEVICE = '<primitive id="fence" class="stonith" type="fence_xvm"/>';
const FENCING = { 'stonith-enabled': 'true' };

const set = (kind: string, id: string, name: string, value: string) =>
  `<${kind} id="${id}-${name}s"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></${kind}>`;
const on = (id: string, node: string, score: string, more = '') =>
  `<rsc_location id="l-${id}-${node}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;
const monitor = (id: string, more = '') =>
  `<operations><op id="${id}-monitor" name="monitor" interval="10s" ${more}/></operations>`;
const promotable = (id: string, inside: string) =>
  `<clone id="${id}">${inside}${set('meta_attributes', id, 'promotable', 'true')}</clone>`;

const asAgent = (xml: string, agent: string) => xml.replaceAll('class="ocf" provider="pacemaker" type="Dummy"', agent);
const asConnection = (xml: string) => asAgent(xml, 'class="ocf" provider="pacemaker" type="remote"');
const migrated = (id: string, task: string) =>
  ran(id, task).replace('call-id', 'migrate_source="node1" migrate_target="node2" call-id');

const run = (cluster: TestCluster) => runScheduler(testCib(cluster), NOW);
const tidy = (line: string) => line.replace(/^\s*\* /, '').replace(/\s+/g, ' ');
const summary = (cluster: TestCluster) => transitionSummary(run(cluster).plan).map(tidy);
const status = (cluster: TestCluster) => statusLines(readStatus(testCib(cluster), NOW)).map(tidy);

/** Maps each action in the transition graph to its inputs. */
function graph(cluster: TestCluster): Map<string, string[]> {
  const name = ({ operationKey, node }: { operationKey: string; node: string | null }) =>
    node ? `${operationKey} ${node}` : operationKey;
  const { synapses } = run(cluster).transition;
  return new Map(synapses.flatMap(({ actions, inputs }) => actions.map((each) => [name(each), inputs.map(name)])));
}

const actions = (cluster: TestCluster, pattern: RegExp) =>
  [...graph(cluster).keys()].filter((each) => pattern.test(each)).sort();

describe('probes', () => {
  const probed = (resources: string, constraints: string) =>
    actions({ resources, constraints }, /^a.*_monitor_0/).map((each) => each.split(' ')[1]);
  const group = `<group id="g">${dummy('a')}${dummy('b')}</group>`;

  it.each([
    ['g', 'never', ['node1', 'node3']],
    ['b', 'never', ['node1', 'node2', 'node3']],
    ['g', 'exclusive', ['node2']],
  ])('of a group follow a constraint on %s with resource-discovery=%s', (id, discovery, nodes) => {
    expect(probed(group, on(id, 'node2', '0', `resource-discovery="${discovery}"`))).toEqual(nodes);
  });

  it('are not limited by a constraint on the promoted role', () => {
    const never = on('k', 'node2', '5', 'resource-discovery="never" role="Promoted"');
    expect(probed(promotable('k', dummy('a')), never)).toHaveLength(3);
  });

  it("of a guest's machine hold up starts only while it is unknown where it is placed", () => {
    const awaited = (history: Record<string, string>) =>
      graph({
        resources: dummy('vm', { 'remote-node': 'guest' }) + dummy('a'),
        constraints: on('vm', 'node1', '9') + on('a', 'node2', '9'),
        history,
      }).get('a_start_0 node2');
    expect(awaited({})).toContain('vm_monitor_0 node3');
    expect(awaited({ node1: ran('vm', 'monitor', 7) })).not.toContain('vm_monitor_0 node3');
  });

  it('of a cloned group are those of the instance that is known on the node', () => {
    const cluster = {
      resources: `<clone id="k">${group}</clone>`,
      history: { node2: ran('a', 'monitor', 7) },
    };
    expect(actions(cluster, /^b.*_monitor_0 node2/)).toEqual(['b:0_monitor_0 node2']);
  });
});

describe('a changed parameter', () => {
  const change = (operations: string) =>
    summary({
      resources: dummy('a', {}, set('instance_attributes', 'a', 'fake', 'new') + operations),
      history: {
        node1: ran('a', 'start').replace(
          'op-digest=',
          `op-force-restart=" state " op-restart-digest="${parameterDigest(new Map())}" op-digest=`,
        ),
      },
    });

  it('is reloaded, unless the start has parameters of its own', () => {
    const start = `<op id="s" name="start" interval="0">${set('instance_attributes', 's', 'trace_ra', '1')}</op>`;
    expect(change('')).toEqual(['Reload a ( node1 )']);
    expect(change(`<operations>${start}</operations>`)).toEqual([
      'Restart a ( node1 ) due to resource definition change',
    ]);
  });

  it('does not renew the monitor of a blocked resource', () => {
    const monitors = (onFail: string) =>
      actions(
        {
          resources: dummy('a', {}, monitor('a', `on-fail="${onFail}"`)),
          history: { node1: ran('a', 'monitor', 1, 10_000) },
        },
        /_10000/,
      );
    expect([monitors('ignore'), monitors('block')]).toEqual([['a_monitor_10000 node1'], []]);
  });
});

describe('placement', () => {
  it('ignores a colocation of two templates', () => {
    const template = (id: string, user: string) =>
      `<template id="${id}" class="ocf" provider="pacemaker" type="Dummy"/><primitive id="${user}" template="${id}"/>`;
    expect(
      summary({
        resources: template('s', 'a') + template('t', 'b'),
        constraints: '<rsc_colocation id="c" rsc="s" with-rsc="t" score="INFINITY"/>',
      }),
    ).toEqual(['Start a ( node1 )', 'Start b ( node2 )']);
  });

  it("is not narrowed by resource-discovery=exclusive on a group's member", () => {
    expect(
      summary({
        resources: `<group id="g">${dummy('a')}${dummy('b')}</group>`,
        constraints: on('b', 'node2', '0', 'resource-discovery="exclusive"'),
      }),
    ).toEqual(['Start a ( node1 )', 'Start b ( node1 )']);
  });

  it("ranks by a resource's own scores where its primary's would leave it no node", () => {
    expect(
      summary({
        options: { 'placement-strategy': 'minimal', 'symmetric-cluster': 'false' },
        resources: dummy('a') + dummy('b'),
        constraints: `${on('b', 'node3', '100')}<rsc_colocation id="c" rsc="b" with-rsc="a" score="INFINITY"/>`,
        history: { node1: ran('a', 'start') + ran('b', 'start') },
      }).map((line) => line.split(' ')[1]),
    ).toEqual(['b', 'a']);
  });
});

describe('clones', () => {
  it('need room for a dependent clone, but not for what depends on that', () => {
    const small = (id: string) => dummy(id, {}, set('utilization', id, 'cpu', '1'));
    const pair = (id: string, inside: string) =>
      `<clone id="${id}">${inside}${set('meta_attributes', id, 'clone-max', '2')}</clone>`;
    const cib = testCib({
      options: { 'placement-strategy': 'utilization' },
      resources: pair('ka', small('a')) + pair('kb', small('b')) + small('c'),
      constraints:
        '<rsc_colocation id="x" rsc="kb" with-rsc="ka" score="INFINITY"/><rsc_colocation id="y" rsc="c" with-rsc="kb" score="INFINITY"/>',
    });
    for (const [at, node] of (descendant(cib, 'configuration', 'nodes')?.children ?? []).entries())
      node.children.push(parseXml(set('utilization', `node${at}`, 'cpu', String(at + 1))));
    expect(transitionSummary(runScheduler(cib, NOW).plan).map(tidy)[0]).toBe('Start a:0 ( node2 )');
  });

  it('read the promotion score of a stopped instance under its own number', () => {
    expect(
      summary({
        resources: promotable('k', dummy('a')),
        history: { node1: ran('a:0', 'monitor', 7), node2: ran('a:1', 'monitor', 7) },
        transient: { node1: { 'master-a:0': '5' } },
      }),
    ).toContain('Promote a:0 ( Stopped -> Promoted node1 )');
  });
});

describe('migrations', () => {
  it('count as failed if the target is down, even without a history there', () => {
    expect(
      summary({
        resources: dummy('a', { 'allow-migrate': 'true' }),
        states: { node2: LEFT },
        history: { node1: migrated('a', 'migrate_to') },
      }),
    ).toEqual(['Recover a ( node1 )']);
  });

  it('are closed before their source shuts down', () => {
    expect(
      graph({
        resources: dummy('a', { 'resource-stickiness': '1' }),
        history: { node1: migrated('a', 'migrate_to'), node2: migrated('a', 'migrate_from') },
        transient: { node1: { shutdown: '1709290000' } },
      }).get('do_shutdown-node1 node1'),
    ).toEqual(['a_stop_0 node1']);
  });

  it('of a connection are finished where no node scores higher', () => {
    expect(
      summary({
        resources: asConnection(dummy('r')),
        history: { node1: asConnection(migrated('r', 'migrate_to')), node2: asConnection(ran('r', 'monitor', 7)) },
      }),
    ).toEqual(['Migrate r ( node1 -> node2 )']);
  });
});

describe('roles', () => {
  it('under stop_unexpected, no agent runs on the node that is kept', () => {
    const cluster = {
      resources: dummy('a', { 'multiple-active': 'stop_unexpected' }),
      history: { node1: ran('a', 'start'), node2: ran('a', 'start') },
    };
    expect(actions(cluster, /^a_st/)).toEqual(['a_start_0', 'a_stop_0 node2']);
  });

  it('a pending start stays in the graph without a stop', () => {
    const pending = ran('a', 'start').replace(/call-id.*op-status="0"/, 'call-id="-1" rc-code="193" op-status="-1"');
    expect(actions({ resources: dummy('a'), history: { node1: pending } }, /^a_st/)).toEqual(['a_start_0 node1']);
  });

  it('no node is unfenced while fencing is disabled', () => {
    const resources = DEVICE.replace('/>', `>${set('meta_attributes', 'fence', 'provides', 'unfencing')}</primitive>`);
    expect(actions({ resources }, /^stonith/)).toEqual([]);
    expect(actions({ resources, options: FENCING }, /^stonith/)).toHaveLength(3);
  });

  it("a guest's machine restarts after a failed connection, without fencing if nothing ran in it", () => {
    expect(
      summary({
        resources: dummy('vm', { 'remote-node': 'guest' }),
        history: { node1: ran('vm', 'start') + asConnection(ran('guest', 'start', 1)) },
      }).map((line) => line.split(' (')[0]),
    ).toEqual(['Restart vm', 'Recover guest']);
  });

  it('a promoted instance is demoted without quorum under no-quorum-policy=demote', () => {
    expect(
      summary({
        quorum: false,
        options: { 'no-quorum-policy': 'demote' },
        resources: promotable('k', dummy('a')),
        history: { node1: ran('a', 'promote') },
        transient: { node1: { 'master-a': '10' } },
      })[0],
    ).toBe('Demote a:0 ( Promoted -> Unpromoted node1 )');
  });

  it('a fence device that also ran on a lost node goes on running', () => {
    expect(
      summary({
        options: FENCING,
        resources: DEVICE,
        states: { node2: LOST },
        history: Object.fromEntries(
          ['node2', 'node3'].map((node) => [node, asAgent(ran('fence', 'start'), 'class="stonith" type="fence_xvm"')]),
        ),
      }),
    ).toEqual(["Fence (reboot) node2 'peer is no longer part of the cluster'"]);
  });

  it('a primitive whose id has gone to a clone is an orphan', () => {
    const cluster = { resources: `<clone id="k">${dummy('a')}</clone>`, history: { node1: ran('k', 'start') } };
    expect(actions(cluster, /^k_(stop|delete)_0 /)).toEqual(['k_delete_0 node1', 'k_stop_0 node1']);
  });
});

describe('stalls', () => {
  it('the monitor of a start that only a colocation blocks waits for it', () => {
    const cluster = {
      resources: dummy('a', { 'target-role': 'Stopped' }) + dummy('b') + dummy('c', {}, monitor('c')),
      constraints:
        '<rsc_order id="o" first="a" then="b"/><rsc_colocation id="l" rsc="c" with-rsc="b" score="INFINITY"/>',
    };
    expect(actions(cluster, /^c_start/)).toEqual([]);
    expect(graph(cluster).get('c_monitor_10000 node1')).toEqual(['c_start_0 node1']);
  });

  it('a migration waits for the start of a disabled resource that could migrate', () => {
    const awaited = (migrates: string) =>
      graph({
        resources:
          dummy('a', { 'allow-migrate': migrates, 'target-role': 'Stopped' }) + dummy('b', { 'allow-migrate': 'true' }),
        constraints: `<rsc_order id="o" first="a" then="b" kind="Optional"/>${on('b', 'node2', '9')}`,
        history: { node1: ran('a', 'start') + ran('b', 'start') },
      }).get('b_migrate_to_0 node1');
    expect(awaited('true')).toContain('a_start_0');
    expect(awaited('false')).not.toContain('a_start_0');
  });
});

describe('a node that is down', () => {
  const down = (attributes: Record<string, string>) => ({
    options: FENCING,
    resources: `${DEVICE}<group id="g">${dummy('a')}</group>`,
    states: { node2: LEFT },
    attributes: { node2: attributes },
    history: { node2: ran('a', 'start') },
  });

  it('is fenced for an active resource, unless it is in maintenance', () => {
    expect(summary(down({}))[0]).toBe("Fence (reboot) node2 'a is thought to be active there'");
    expect(actions(down({ maintenance: 'true' }), /^stonith/)).toEqual([]);
  });

  it('hides a group that is unmanaged there', () => {
    expect(status(down({}))).toContain('Resource Group: g:');
    expect(status(down({ maintenance: 'true' }))).not.toContain('Resource Group: g:');
  });

  it('still shows its health', () => {
    const cluster = down({ maintenance: 'true', '#health': 'red' });
    expect(status({ ...cluster, options: { 'node-health-strategy': 'migrate-on-red' } })).toContain(
      'Node node2: OFFLINE (maintenance) (health is RED)',
    );
  });
});
