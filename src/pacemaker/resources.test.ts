import { describe, expect, it } from 'vitest';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { parseXml } from '../xml/parse';
import { selectElements } from '../xml/xpath';
import { changeCib } from './cib/access';
import type { AgentBehaviour } from './executor/agent';
import { PacemakerCluster } from './testcluster';

/** A mock agent that keeps a resource's state as a file on the machine. */
const agent: AgentBehaviour = {
  begin: (call) => (call.action === 'start' && call.parameters.slow ? 60_000 : 40),
  finish: (call) => {
    const { entries } = call.machine.root;
    const name = `state-${call.resource.id}`;
    if (call.action === 'start')
      entries[name] = { kind: 'directory', mode: 0o755, uid: 0, gid: 0, mtime: 0, entries: {} };
    else if (call.action === 'stop') delete entries[name];
    else if (call.action === 'monitor') return { rc: name in entries ? 0 : 7 };
    return { rc: 0 };
  },
};

/** Builds a two-node cluster with a resource `r` that prefers the first node. */
function clusterWith(parameters = '', monitor = ''): PacemakerCluster {
  const cluster = new PacemakerCluster(2, {
    find: () => agent,
    facts: () => ({ restart: null, secret: [] }),
    fence: () => undefined,
  }).up();
  const client = { user: 'root', uid: 0, gid: 0, groups: [0], client: 'cibadmin' };
  const input = parseXml(`<configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
    </cluster_property_set></crm_config>
    <resources><primitive id="r" class="ocf" provider="test" type="T">
      ${parameters}
      <operations><op id="r-monitor" name="monitor" interval="10s" ${monitor}/></operations>
    </primitive></resources>
    <constraints><rsc_location id="home" rsc="r" node="node1.example.com" score="100"/></constraints>
  </configuration>`);
  cluster.kernel.transact((world: World) =>
    changeCib(world, 'node2', { kind: 'live' }, client, { kind: 'modify', section: 'configuration', input }),
  );
  return cluster;
}

function operation(cluster: PacemakerCluster, id: string): Record<string, string> | undefined {
  return selectElements(cluster.cib('node2'), `//lrm_rsc_op[@id='${id}']`)[0]?.attributes;
}

describe('a transition', () => {
  it('does its actions in the order of their inputs and writes their results', () => {
    const cluster = clusterWith();
    cluster.run(1000);
    expect(operation(cluster, 'r_last_0')).toMatchObject({
      operation: 'start',
      'rc-code': '0',
      'op-status': '0',
      'call-id': '6',
    });
    expect(operation(cluster, 'r_monitor_10000')).toMatchObject({ 'rc-code': '0', interval: '10000' });
    expect(cluster.machine('node1').root.entries['state-r']).toBeDefined();
  });

  it('shows what is under way as pending', () => {
    const cluster = clusterWith();
    cluster.run(170);
    expect(operation(cluster, 'r_last_0')).toMatchObject({ operation: 'start', 'op-status': '-1', 'rc-code': '193' });
  });

  it('counts a monitor that finds it gone, and a start that takes too long for good', () => {
    const cluster = clusterWith();
    cluster.run(2000);
    cluster.kernel.transact((world) => {
      delete world.machines.node1?.root.entries['state-r'];
    });
    cluster.run(12_000);
    expect(cluster.pacemaker('node2').attributes['node1.example.com']?.['fail-count-r#monitor_10000']?.value).toBe('1');
    expect(operation(cluster, 'r_last_failure_0')).toMatchObject({ 'rc-code': '7', operation: 'monitor' });

    const slow = clusterWith(
      '<instance_attributes id="r-is"><nvpair id="r-slow" name="slow" value="1"/></instance_attributes>',
    );
    slow.run(25_000);
    expect(slow.pacemaker('node2').attributes['node1.example.com']?.['fail-count-r#start_0']?.value).toBe('INFINITY');
    expect(operation(slow, 'r_last_failure_0')).toMatchObject({
      'op-status': '2',
      'exit-reason': 'Resource agent did not complete within 20s',
    });
  });

  it('takes the same result of a monitor for one failure, however often it comes', () => {
    const cluster = clusterWith('', 'on-fail="block"');
    cluster.run(2000);
    const gone = (present: boolean) =>
      cluster.kernel.transact((world) => {
        const { entries } = (world.machines.node1 as Machine).root;
        if (present) entries['state-r'] = { kind: 'directory', mode: 0o755, uid: 0, gid: 0, mtime: 0, entries: {} };
        else delete entries['state-r'];
      });
    const failures = () => cluster.pacemaker('node2').attributes['node1.example.com']?.['fail-count-r#monitor_10000'];
    gone(false);
    cluster.run(12_000);
    const first = operation(cluster, 'r_last_failure_0');
    cluster.run(60_000);
    expect(failures()?.value).toBe('1');
    expect(operation(cluster, 'r_last_failure_0')).toEqual(first);
    gone(true);
    cluster.run(12_000);
    gone(false);
    cluster.run(12_000);
    expect(failures()?.value).toBe('2');
  });
});
