import { describe, expect, it } from 'vitest';
import { statusLines } from '../../display/cluster-text';
import { runScheduler } from '..';
import type { Cluster } from '../model/cluster';
import type { Primitive } from '../model/resource';
import { dummy, type TestCluster, testCib } from '../testcib';
import { readCluster } from '.';

const NOW = Date.UTC(2024, 2, 1, 12);
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';
const DEVICE = '<primitive id="f" class="stonith" type="fence_xvm"/>';
const FENCING = { 'stonith-enabled': 'true' };

/** The digests of an empty parameter list, without and with a monitor's default timeout. */
const DIGESTS = ['f2317cad3d54cec5d7d7aa7d0bf35cf8', '4811cef7f7f94e3a35a70be7916cb2fd'];

/**
 * Builds a history from results such as `start=0 monitor=7`, oldest first and beginning `ago` seconds ago. `?` means
 * pending.
 */
function history(results: string, { id = 'a', ago = 100 } = {}): string {
  const entries = results.split(' ').map((result, n) => {
    const [name = '', exit] = result.split('=');
    const interval = name === 'monitor' ? 10_000 : 0;
    const task = name === 'probe' ? 'monitor' : name;
    const outcome =
      exit === '?' ? 'call-id="-1" rc-code="193" op-status="-1"' : `call-id="${n + 1}" rc-code="${exit}" op-status="0"`;
    return `<lrm_rsc_op id="${id}-${n}" operation_key="${id}_${task}_${interval}" operation="${task}" interval="${interval}" on_node="x" ${outcome}
      transition-key="1:${n}:${name === 'probe' ? 7 : 0}:dc" last-rc-change="${NOW / 1000 - ago + n}" op-digest="${DIGESTS[Math.sign(interval)]}"
      migrate_source="node1" migrate_target="node2"/>`;
  });
  return `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">${entries.join('')}</lrm_resource>`;
}

const monitored = (onFail?: string): string =>
  `<operations><op id="m" name="monitor" interval="10s" ${onFail ? `on-fail="${onFail}"` : ''}/></operations>`;

const read = (cluster: TestCluster): Cluster => readCluster(testCib({ resources: dummy('a'), ...cluster }), NOW);
const statusOf = (cluster: Cluster, id = 'a') => (cluster.resource(id) as Primitive).status;
const bansOf = ({ bans }: Cluster) =>
  bans.map(({ resource, node, cause }) => `${resource.id} ${node?.name ?? 'all'} ${cause}`);
const demandsOf = ({ demands }: Cluster) => demands.map(({ task, node, cause }) => `${task} ${node.name} ${cause}`);

/** The state that status displays show for the resource `a`. */
const shown = (cluster: Cluster): string[] =>
  statusLines(cluster).flatMap((line) => /\* a\t.*\t (.*)/.exec(line)?.[1]?.trim() ?? []);

describe('one resource on one node', () => {
  it.each([
    ['probe=7', 'Stopped', []],
    ['probe=0', 'Started node1', []],
    ['probe=5', 'Stopped (not installed)', ['a node1 hard-failure']],
    ['start=?', 'Starting node1', []],
    ['start=0 monitor=190', 'Started node1', []],
    ['start=0 monitor=7', 'FAILED node1', []],
    ['start=0 monitor=7 monitor=0', 'Started node1', []],
    ['start=1 monitor=0', 'FAILED node1', []],
    ['start=0 monitor=7 stop=0', 'Stopped', []],
    ['start=0 monitor=3', 'FAILED node1', []],
    ['start=0 monitor=5', 'FAILED node1', ['a node1 hard-failure']],
    ['start=6 stop=0', 'Stopped', ['a all hard-failure']],
    ['start=0 monitor=9', 'FAILED Promoted node1', []],
    ['start=0 stop=1', 'FAILED node1 (blocked)', ['a node1 failed-stop']],
  ])('%s is %s', (results, state, bans) => {
    const cluster = read({ history: { node1: history(results) } });
    expect(shown(cluster)).toEqual([state]);
    expect(bansOf(cluster)).toEqual(bans);
  });

  it('orders entries of one call by their time, even a time of 0', () => {
    const node1 = history('start=0 stop=0').replace(/call-id="2"(.*?last-rc-change=)"\d+"/s, 'call-id="1"$1"0"');
    expect(shown(read({ history: { node1 } }))).toEqual(['Started node1']);
  });

  it.each([
    ['probe=7 start=0 monitor=0', [2, 3]],
    ['start=0 stop=0 monitor=0', []],
    ['start=0 stop=?', [1, -1]],
    ['stop=0 probe=7 probe=0 monitor=0', [3, 4]],
    ['probe=0 promote=0 monitor=0', [2, 3]],
  ])('after %s, the present run is made of the calls %j', (results, calls) => {
    const [recorded] = statusOf(read({ history: { node1: history(results) } })).histories;
    expect(recorded?.sinceStart.map(({ callId }) => callId)).toEqual(calls);
  });

  it('may be stopped by hand while it is unmanaged', () => {
    const resources = dummy('a', { 'is-managed': 'false' });
    expect(shown(read({ resources, history: { node1: history('start=0 monitor=7') } }))).toEqual([
      'Stopped (unmanaged)',
    ]);
  });
});

describe('on-fail', () => {
  const failing = (onFail: string, results = 'start=0 monitor=1') =>
    read({
      options: FENCING,
      resources: dummy('a', {}, monitored(onFail)) + DEVICE,
      history: { node1: history(results) },
    });

  it('restart demands a stop, and ignore nothing', () => {
    expect(demandsOf(failing('restart'))).toEqual(['stop node1 failure']);
    expect(demandsOf(failing('ignore'))).toEqual([]);
    expect(shown(failing('ignore'))).toEqual(['Started node1 (failure ignored)']);
  });

  it('fence makes the node unclean, and says why', () => {
    const { findings } = failing('fence');
    expect(findings.map(({ kind }) => kind)).toEqual(['unexpected-result', 'fencing']);
    expect(findings[1]).toMatchObject({ possible: true, cause: { kind: 'resource-failed', resource: { id: 'a' } } });
  });

  it('standby and stop outlast the recovery, block does not', () => {
    const recovered = 'start=0 monitor=1 stop=0';
    expect(failing('standby', recovered).node('node1')?.standby).toBe('on-fail');
    expect(bansOf(failing('stop', recovered))).toEqual(['a all on-fail']);
    expect(failing('block').resource('a')?.blocked).toBe(true);
    expect(failing('block', recovered).resource('a')?.blocked).toBe(false);
  });
});

describe('fail counts', () => {
  const failed = (ago: number, meta: Record<string, string>, onFail?: string) =>
    read({
      resources: dummy('a', { 'failure-timeout': '60', ...meta }, monitored(onFail)),
      history: { node1: history('start=0 monitor=1', { ago: ago + 1 }) },
      transient: {
        node1: { 'fail-count-a#monitor_10000': '2', 'last-failure-a#monitor_10000': `${NOW / 1000 - ago}` },
      },
    });

  it('ban the node at the threshold, until they expire', () => {
    expect(bansOf(failed(10, { 'migration-threshold': '3' }))).toEqual([]);
    expect(bansOf(failed(10, { 'migration-threshold': '0' }))).toEqual([]);
    const banned = failed(10, { 'migration-threshold': '2' });
    expect(bansOf(banned)).toEqual(['a node1 migration-threshold']);
    expect(banned.recheckAt()).toBe(NOW / 1000 + 51);
  });

  it('are cleared when they expire, and the monitor has to run again', () => {
    const cluster = failed(100, { 'migration-threshold': '2' });
    expect([shown(cluster), bansOf(cluster)]).toEqual([['Started node1'], []]);
    expect(demandsOf(cluster)).toEqual(['clear-failcount node1 failure-expired']);
    expect(statusOf(cluster).histories[0]?.monitors).toEqual([]);
  });

  it('leave a failed monitor standing on a lost node, where the resource may still run', () => {
    const cluster = read({
      options: FENCING,
      resources: dummy('a', { 'failure-timeout': '60' }) + DEVICE,
      states: { node1: LOST },
      history: { node1: history('monitor=1') },
    });
    expect(statusOf(cluster).activeOn.map(({ name }) => name)).toEqual(['node1']);
  });

  it('do not expire under on-fail=block', () => {
    expect(shown(failed(100, {}, 'block'))).toEqual(['FAILED node1 (blocked)']);
  });
});

describe('an interrupted migration', () => {
  const migrating = (source: string, target: string, ago: number) =>
    read({
      resources: dummy('a', { 'resource-stickiness': '1' }),
      history: { node1: history(source), node2: history(target, { ago }) },
    });

  it('can be completed if only its first half has run', () => {
    const { partialMigration, failed } = statusOf(migrating('start=0 migrate_to=0', 'probe=7', 200));
    expect([partialMigration?.target.name, failed]).toEqual(['node2', false]);
  });

  it('lacks only the stop if both halves have run', () => {
    const cluster = migrating('start=0 migrate_to=0', 'migrate_from=0', 50);
    expect([shown(cluster), statusOf(cluster).danglingOn.map(({ name }) => name)]).toEqual([
      ['Started node2'],
      ['node1'],
    ]);
  });

  it('is closed by that stop alone', () => {
    const { transition } = runScheduler(migrating('start=0 migrate_to=0', 'migrate_from=0', 50).cib, NOW);
    const actions = transition.synapses
      .flatMap((synapse) => synapse.actions)
      .filter(({ operation }) => operation !== 'monitor');
    expect(actions.map(({ operation, node }) => `${operation} ${node}`)).toEqual(['stop node1']);
  });

  it('has come to nothing if a later probe of the target finds nothing', () => {
    expect(shown(migrating('start=0 migrate_to=0', 'probe=7', 50))).toEqual(['FAILED node1']);
  });

  it('is stopped on the target if the source is lost while it is under way', () => {
    const cluster = read({
      options: FENCING,
      resources: dummy('a') + DEVICE,
      states: { node1: LOST },
      history: { node1: history('start=0 migrate_to=?'), node2: history('probe=7', { ago: 200 }) },
    });
    expect(demandsOf(cluster)).toEqual(['stop node2 migration']);
  });

  it('may have left the resource on both nodes if it failed', () => {
    expect(shown(migrating('start=0 migrate_to=1', 'probe=7', 200))).toEqual(['FAILED [ node2 node1 ]']);
  });
});

describe('whose history it is', () => {
  const running = history('start=0');

  it('numbers anonymous instances as they are found, and makes an orphan of a surplus one', () => {
    const resources = `<clone id="c">${dummy('a')}<meta_attributes id="cm"><nvpair id="cn" name="clone-max" value="1"/></meta_attributes></clone>`;
    const cluster = read({ resources, history: { node1: history('probe=7'), node2: running, node3: running } });
    const instances = cluster
      .instancesOf('a')
      .map(({ id, orphan }) => [id, statusOf(cluster, id).activeOn[0]?.name, orphan]);
    expect(instances).toEqual([
      ['a:0', 'node2', false],
      ['a:1', 'node3', true],
    ]);
  });

  it('makes an orphan of what is not configured', () => {
    const cluster = read({ resources: '', history: { node1: running } });
    expect([shown(cluster), bansOf(cluster)]).toEqual([['ORPHANED Started node1'], ['a all orphan']]);
  });

  it('believes a lost node only where it will be fenced', () => {
    const lost = { resources: dummy('a') + DEVICE, states: { node1: LOST }, history: { node1: running } };
    expect(shown(read(lost))).toEqual(['Stopped']);
    expect(shown(read({ ...lost, options: FENCING }))).toEqual(['Started node1 (UNCLEAN)']);
  });
});

it('takes a cancelled start for no failure, as crm_simulate does', () => {
  const cancelled = history('monitor=0 start=7').replace('rc-code="7" op-status="0"', 'rc-code="7" op-status="1"');
  const cluster = read({ history: { node1: cancelled } });
  expect(bansOf(cluster)).toEqual([]);
  expect(demandsOf(cluster)).toEqual([]);
});
