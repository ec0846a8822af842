import { describe, expect, it } from 'vitest';
import { healthOf } from '../../../src/analysis/health/health';
import { runTrials } from '../../../src/analysis/health/run-trials';
import { observe } from '../../../src/analysis/judge/observe';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { INSTALL, machinesOf, POWER_FENCING, TWO_NODE_CLUSTER } from '../machines';
import { install } from '../trio';

const EDGE = 'node3.example.com';
const ADDRESS = '192.168.90.77';

let built: Promise<World> | undefined;

async function build(): Promise<World> {
  const { simulation, run, onBoth } = machinesOf(await startWorld('ready', 1));
  await onBoth(`${INSTALL} fence-agents-virsh`);
  await run('node3', `${INSTALL} pacemaker-remote`);
  await run(
    'node1',
    `${TWO_NODE_CLUSTER} && ${POWER_FENCING.replace(':node2', `:node2;${EDGE}:node3`)} &&
    pcs host auth -u hacluster -p centos ${EDGE} && pcs cluster node add-remote ${EDGE} op monitor interval=10s timeout=10s --wait &&
    pcs resource create addr IPaddr2 ip=${ADDRESS} cidr_netmask=24 && pcs constraint location addr prefers ${EDGE} && sleep 10`,
  );
  return simulation.world;
}

/** A fork of a cluster of node1 and node2, whose address runs on the remote node node3. */
async function cluster() {
  built ??= build();
  const machines = machinesOf(await built);
  const { run, simulation } = machines;
  const bootOf = (name: string) => simulation.world.machines[name]?.boot;
  const boot = bootOf('node3');
  const host = /node\d/.exec((await run('node1', `crm_resource -Q --locate -r ${EDGE}`)).trim())?.[0] ?? '';
  return {
    ...machines,
    host,
    other: host === 'node1' ? 'node2' : 'node1',
    sh: (command: string) => run('node1', command),
    status: (node = 'node1') => run(node, 'crm_mon -1rf'),
    wasFenced: () => bootOf('node3') !== boot,
    hasAddress: async (node: string) => (await run(node, 'ip -br a')).includes(ADDRESS),
  };
}

const ONLINE = `RemoteOnline: [ ${EDGE} ]`;
const ON_EDGE = /addr.*Started node3/;
const ELSEWHERE = /addr.*Started node[12]/;

describe('a remote node', () => {
  it('must be fenceable in a healthy cluster, but need not run every clone', async () => {
    const { sh, simulation } = await cluster();
    const health = async () => healthOf(observe(simulation.world), await runTrials(simulation.world));
    await sh(
      `pcs resource create d ocf:pacemaker:Dummy clone; pcs constraint location d-clone avoids ${EDGE}; sleep 20`,
    );
    expect(await health()).toMatchObject({ state: 'healthy', issues: [] });
    await sh(`pcs stonith update power 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2'; sleep 20`);
    expect((await health()).issues).toEqual([{ kind: 'unfenceable', node: 'node3' }]);
  });

  it('runs resources, recovers them, and lets the tools reach the cluster', async () => {
    const { run, status, wait, hasAddress } = await cluster();
    expect(await hasAddress('node3')).toBe(true);
    expect(await run('node3', 'pcs status')).toContain(ONLINE);
    expect(await run('node3', 'crm_node -n')).toBe(`${EDGE}\n`);
    await run('node3', `ip addr del ${ADDRESS}/24 dev $(ip -br a | grep ${ADDRESS} | cut -d' ' -f1)`);
    await wait(20);
    expect(await hasAddress('node3')).toBe(true);
    expect(await status()).toMatch(/addr: .*fail-count=1/);
    await run('node3', 'pcs resource cleanup addr && attrd_updater -n rack -U 7 && crm_attribute -t nodes -n row -v 2');
    await wait(5);
    expect(await status()).not.toMatch(/fail-count|Failed/);
    expect(await run('node2', 'crm_mon -1A')).toMatch(/rack\s+: 7\s+\* row\s+: 2/);
    await run('node3', 'pcs node maintenance --wait=20 && pcs node unmaintenance && pcs node standby --wait=20');
    expect(await status()).toMatch(ELSEWHERE);
    expect(await hasAddress('node3')).toBe(false);
  });

  it("runs an administrator's own agent", async () => {
    const { run, sh } = await cluster();
    const agent = 'case $1 in start) touch /run/own;; stop) rm -f /run/own;; *) [ -e /run/own ] || exit 7;; esac';
    await run('node3', install('/usr/lib/ocf/resource.d/local/own', agent));
    await sh('pcs resource create own ocf:local:own --force && sleep 10');
    expect(await run('node3', 'ls /run/own')).toBe('/run/own\n');
  });

  it('gives its resources up when its daemon stops, and is not fenced', async () => {
    const { run, status, wait, hasAddress, wasFenced } = await cluster();
    await run('node3', 'systemctl stop pacemaker_remote');
    expect(await hasAddress('node3')).toBe(false);
    await wait(10);
    await run('node3', 'systemctl start pacemaker_remote');
    await wait(10);
    expect(await status()).toMatch(ON_EDGE);
    expect(wasFenced()).toBe(false);
  });

  it.each([
    ['moves', (host: string) => `pcs node standby ${host}.example.com`],
    ['loses its host', (host: string) => `pcs stonith fence ${host}.example.com --off`],
  ])('keeps its resources running when its connection %s', async (_, command) => {
    const { run, host, other, status, wait, wasFenced } = await cluster();
    await run(other, command(host));
    await wait(60);
    const shown = await status(other);
    expect(shown).toMatch(new RegExp(`remote\\):\\s+Started ${other}`));
    expect(shown).toMatch(ON_EDGE);
    expect(await run(other, 'journalctl -u pacemaker')).not.toContain('addr_stop_0 on node3');
    expect(await run('node3', 'crm_mon -1')).toContain(ONLINE);
    expect(wasFenced()).toBe(false);
  });

  it.each([
    ['its daemon is killed', 'node3', 'pkill -9 -f /usr/sbin/pacemaker-remote[d]'],
    ['its port is blocked', 'node3', 'iptables -I INPUT -p tcp --dport 3121 -j DROP'],
    ['it loses power', 'host', 'virsh destroy node3'],
    ['somebody asks for it', 'node1', `pcs stonith fence ${EDGE}`],
  ])('is fenced once, and returns, when %s', async (_, machine, command) => {
    const { run, sh, status, wait, wasFenced } = await cluster();
    await run(machine, command);
    await wait(150);
    expect(wasFenced()).toBe(true);
    expect((await sh('pcs stonith history')).match(/reboot of node3/g)).toHaveLength(1);
    expect(await status()).toMatch(ON_EDGE);
  });

  it('is left alone for reconnect_interval after it was lost', async () => {
    const { run, sh, status, wait } = await cluster();
    await sh(`pcs resource update ${EDGE} reconnect_interval=200s --wait`);
    await run('host', 'virsh destroy node3');
    await wait(150);
    expect(await status()).toMatch(ELSEWHERE);
    await wait(150);
    expect(await status()).toMatch(ON_EDGE);
  });

  it('has its resources started elsewhere at the next recheck when it is lost without fencing', async () => {
    const { run, sh, status, wait } = await cluster();
    await sh('pcs property set stonith-enabled=false cluster-recheck-interval=30s');
    await run('host', 'virsh destroy node3');
    await wait(200);
    expect(await status()).toMatch(ELSEWHERE);
  });

  it.each([
    ['echo other > /etc/pacemaker/authkey', 'Error: Key was rejected by service'],
    ['systemctl stop pacemaker_remote', 'Timed Out: Connection refused without enough time to retry'],
  ])('stays offline after `%s`, and the cluster says why', async (command, reason) => {
    const { run, sh, status } = await cluster();
    await sh(`pcs property set stonith-enabled=false && pcs resource disable ${EDGE} --wait`);
    await run('node3', command);
    await sh(`pcs resource enable ${EDGE}; sleep 130`);
    expect(await status()).toContain(reason);
  });

  it.each([`attribute ${EDGE} rack=1`, `standby ${EDGE} --wait`])(
    'is removed unfenced after pcs node %s',
    async (change) => {
      const { sh, status, wasFenced } = await cluster();
      await sh(`pcs node ${change} && pcs cluster node remove-remote ${EDGE} && sleep 30`);
      expect(await status()).not.toContain('node3');
      expect(await status()).toMatch(ELSEWHERE);
      expect(wasFenced()).toBe(false);
    },
  );
});
