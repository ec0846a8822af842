/**
 * Tests of planning. The expected summaries and inputs come from the real `crm_simulate`, except for
 * `priority-fencing-delay`, whose values follow the documentation.
 */

import { describe, expect, it } from 'vitest';
import { runScheduler } from '..';
import { transitionSummary } from '../graph/summary';
import { simulate } from '../simulation/simulate';
import { dummy, ran, type TestCluster, testCib } from '../testcib';

const NOW = Date.UTC(2024, 2, 1, 12);
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';
const STOPPED = { 'target-role': 'Stopped' };
const MIGRATES = { 'allow-migrate': 'true' };

const order = (first: string, next: string, more = '') =>
  `<rsc_order id="o-${first}-${next}" first="${first}" then="${next}" ${more}/>`;
const on = (id: string, node: string) => `<rsc_location id="l-${id}" rsc="${id}" node="${node}" score="INFINITY"/>`;
const meta = (id: string, name: string, value: string) =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-m-0" name="${name}" value="${value}"/></meta_attributes>`;
const device = (inside = '') => `<primitive id="fence" class="stonith" type="fence_scsi">${inside}</primitive>`;
const started = (...ids: string[]) => ids.map((id) => ran(id, 'start')).join('');

function decide(cluster: TestCluster, isDaemon = false) {
  const cib = testCib(cluster);
  const { plan, transition } = runScheduler(cib, NOW, { isDaemon });
  const isNoProbe = (key: string) => !key.endsWith('_monitor_0');
  return {
    plan,
    transition,
    summary: transitionSummary(plan).map((line) => line.slice(4).replace(/ +/g, ' ')),
    /** An action's inputs other than probes; undefined if the action is not in the graph. */
    inputs: (key: string) =>
      transition.synapses
        .find(({ actions }) => actions[0]?.operationKey === key)
        ?.inputs.map(({ operationKey }) => operationKey)
        .filter(isNoProbe),
    run: (failures: string[] = []) => simulate(cib, transition, NOW, { failures }),
  };
}

describe('an ordering of two running resources', () => {
  const pair = (a: Record<string, string>, constraints: string): TestCluster => ({
    resources: dummy('a', a) + dummy('b'),
    constraints: constraints + on('b', 'node3'),
    history: { node1: started('a'), node3: started('b') },
  });

  it('restarts the second when the first moves, and says why', () => {
    const { summary, inputs, plan } = decide(pair({}, order('a', 'b') + on('a', 'node2')));
    expect(summary).toEqual(['Move a ( node1 -> node2 )', 'Restart b ( node3 ) due to required a start']);
    expect(inputs('a_stop_0')).toEqual(['b_stop_0']);
    const start = plan.find(plan.cluster.resource('b') ?? null, 'start');
    expect(start?.required.cause).toMatchObject({ kind: 'required', source: 'o-a-b', other: { task: 'start' } });
  });

  it('stops the second with the first', () => {
    expect(decide(pair(STOPPED, order('a', 'b'))).summary).toEqual([
      'Stop a ( node1 ) due to node availability',
      'Stop b ( node3 ) due to required a start',
    ]);
  });

  it.each(['kind="Optional"', 'symmetrical="false"'])('leaves the second alone with %s', (option) => {
    expect(decide(pair(STOPPED, order('a', 'b', option))).summary).toEqual([
      'Stop a ( node1 ) due to node availability',
    ]);
  });

  it('restarts the second after an optional ordering only if it has restart-type=restart', () => {
    const moved = pair({}, order('a', 'b', 'kind="Optional"') + on('a', 'node2'));
    const resources = dummy('a') + dummy('b', { 'restart-type': 'restart' });
    expect(decide(moved).summary).toEqual(['Move a ( node1 -> node2 )']);
    expect(decide({ ...moved, resources }).summary).toEqual([
      'Move a ( node1 -> node2 )',
      'Restart b ( node3 ) due to required a start',
    ]);
  });

  it('leaves the second alone when the first migrates', () => {
    const { summary, inputs } = decide(pair(MIGRATES, order('a', 'b') + on('a', 'node2')));
    expect(summary).toEqual(['Migrate a ( node1 -> node2 )']);
    expect(inputs('a_stop_0')).toEqual(['a_migrate_from_0']);
  });
});

it('does not start a member that is ordered after a promotion of its own group, which never comes', () => {
  const { summary } = decide({
    resources: `<group id="g">${dummy('a')}</group>`,
    constraints: order('g', 'a', 'first-action="promote" then-action="start"') + on('g', 'node1'),
  });
  expect(summary).toEqual(['Start a ( node1 ) due to unrunnable g promote (blocked)']);
});

it.each(['a', 'b'])('names what blocks a group, although its member %s is ordered after the group', (member) => {
  const { summary } = decide({
    resources: `${dummy('x', STOPPED)}<group id="g">${dummy('a')}${dummy('b')}</group>`,
    constraints: order('x', 'g') + order('g', member) + on('g', 'node1'),
  });
  expect(summary).toEqual([
    'Start a ( node1 ) due to unrunnable x start (blocked)',
    'Start b ( node1 ) due to unrunnable x start (blocked)',
  ]);
});

it('does not migrate what depends on a resource that stops and starts', () => {
  const { summary } = decide({
    resources: dummy('a') + dummy('b', MIGRATES),
    constraints: order('a', 'b') + on('a', 'node2') + on('b', 'node2'),
    history: { node1: started('a', 'b') },
  });
  expect(summary).toEqual(['Move a ( node1 -> node2 )', 'Move b ( node1 -> node2 ) due to unrunnable a stop']);
});

it('blocks a start behind one that cannot happen, and what is colocated with it', () => {
  const { summary, inputs } = decide({
    resources: dummy('no', STOPPED) + dummy('a') + dummy('b'),
    constraints: `${order('no', 'a')}<rsc_colocation id="c" rsc="b" with-rsc="a" score="INFINITY"/>`,
  });
  expect(summary).toEqual([
    'Start a ( node1 ) due to unrunnable no start (blocked)',
    'Start b ( node1 ) due to colocation with a (blocked)',
  ]);
  expect(inputs('a_start_0')).toBeUndefined();
});

it('restarts the members of a group after one whose definition has changed', () => {
  const { summary, inputs } = decide({
    resources: `<group id="g">${dummy('a')}${dummy('b')}${dummy('c')}</group>`,
    history: { node1: started('a', 'c') + started('b').replace('op-digest="f', 'op-digest="0') },
  });
  expect(summary).toEqual([
    'Restart b ( node1 ) due to resource definition change',
    'Restart c ( node1 ) due to required b start',
  ]);
  expect(inputs('b_stop_0')).toEqual(['c_stop_0', 'g_stop_0']);
});

describe('a new instance of a clone', () => {
  const clones = (inside: string) =>
    decide({
      resources: `<clone id="ka">${dummy('a')}</clone><clone id="kb">${dummy('b')}${inside}</clone>`,
      constraints: order('ka', 'kb'),
      history: { node1: started('a', 'b'), node2: started('a', 'b') },
    });

  it('restarts the clone that is ordered after it', () => {
    expect(clones('').summary).toContain('Restart b:0 ( node1 ) due to required ka running');
  });

  it('concerns only its own node under interleave', () => {
    expect(clones(meta('kb', 'interleave', 'true')).summary).toEqual(['Start a:2 ( node3 )', 'Start b:2 ( node3 )']);
  });

  it('is announced to the running instances, and afterwards to all', () => {
    const { transition } = clones(meta('kb', 'notify', 'true') + meta('kb2', 'interleave', 'true'));
    const notices = transition.synapses
      .flatMap(({ actions }) => actions)
      .filter(({ kind, operation }) => kind === 'rsc_op' && operation === 'notify');
    const told = (type: string) =>
      notices.filter((each) => each.attributes.CRM_meta_notify_type === type).map(({ node }) => node);
    expect([told('pre'), told('post')]).toEqual([
      ['node1', 'node2'],
      ['node1', 'node2', 'node3'],
    ]);
    expect(notices[0]?.attributes).toMatchObject({
      CRM_meta_notify_start_uname: 'node3',
      CRM_meta_notify_active_resource: 'b:0 b:1',
    });
  });
});

describe('with fencing', () => {
  const options = { 'stonith-enabled': 'true' };
  const lost = { options, resources: device() + dummy('a'), history: { node3: started('a') }, states: { node3: LOST } };

  it("a lost node's resource starts elsewhere after the fencing, which stands for its stop", () => {
    const { summary, inputs, run } = decide(lost);
    expect(summary[0]).toBe("Fence (reboot) node3 'peer is no longer part of the cluster'");
    expect(inputs('a_start_0')).toEqual(['stonith-node3-reboot', 'a_stop_0']);
    expect(run().lines).toContain('  * Pseudo action:   a_stop_0');
  });

  it('nothing is fenced or started without quorum', () => {
    const { inputs } = decide({ ...lost, quorum: false });
    expect([inputs('stonith-node3-reboot'), inputs('a_start_0')]).toEqual([undefined, undefined]);
  });

  it('nothing starts while there is no device', () => {
    expect(decide({ options, resources: dummy('a') }).summary).toEqual([]);
  });

  it('a node that was never unfenced is, before anything starts there', () => {
    const unfenced = { '#node-unfenced': '1700000000' };
    const { summary, inputs } = decide({
      options,
      resources: device(meta('fence', 'provides', 'unfencing')) + dummy('a'),
      transient: { node1: unfenced, node3: unfenced },
    });
    expect(summary.filter((line) => line.startsWith('Fence'))).toEqual([
      "Fence (on) node2 'required by fence monitor'",
    ]);
    expect(inputs('a_start_0')).toEqual(['stonith-node2-on']);
  });
});

it('of two resources that swap nodes by migration, only one waits for room', () => {
  const machine = (id: string, priority: string) =>
    dummy(
      id,
      { ...MIGRATES, priority },
      `<utilization id="u-${id}"><nvpair id="u-${id}-0" name="cpu" value="0"/></utilization>`,
    );
  const { inputs, run } = decide({
    options: { 'placement-strategy': 'utilization' },
    resources: machine('a', '2') + machine('b', '1'),
    constraints: on('a', 'node2') + on('b', 'node1'),
    history: { node1: started('a'), node2: started('b') },
  });
  expect([inputs('a_migrate_to_0'), inputs('b_migrate_to_0')]).toEqual([['load_stopped_node2'], []]);
  expect(run().complete).toBe(true);
});

describe('a simulated transition', () => {
  const { run } = decide({ resources: `<group id="g">${dummy('a')}${dummy('b')}</group>` });

  it('leaves nothing to do', () => {
    expect(runScheduler(run().cib, NOW).transition.synapses).toEqual([]);
  });

  it('ends at a failure, which the next transition recovers from', () => {
    const { lines, cib } = run(['a_start_0@node1=1']);
    expect(lines.join('\n')).not.toMatch(/ b +start/);
    expect(transitionSummary(runScheduler(cib, NOW).plan)[0]).toMatch(/Recover +a/);
  });
});

it('names no changed definition for a resource that requires nothing', () => {
  const { summary } = decide({
    resources: dummy('a', { requires: 'nothing' }),
    history: { node1: started('a').replace('op-digest="f', 'op-digest="0') },
  });
  expect(summary).toEqual(['Restart a ( node1 )']);
});

it('delays the fencing of the lost node with the highest priority, in a partition without a majority', () => {
  const delays = (states: Record<string, string>) =>
    decide({
      options: { 'stonith-enabled': 'true', 'priority-fencing-delay': '15' },
      resources: device() + dummy('a', { priority: '1' }),
      history: { node3: started('a') },
      states,
    })
      .transition.synapses.flatMap(({ actions }) => actions)
      .filter(({ operation }) => operation === 'stonith')
      .map(({ node, attributes }) => `${node} ${attributes.CRM_meta_priority_fencing_delay}`);
  expect(delays({ node2: LOST, node3: LOST })).toEqual(['node3 15', 'node2 0']);
  expect(delays({ node3: LOST })).toEqual(['node3 0']);
});
