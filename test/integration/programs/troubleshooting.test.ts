// What the tools say of a cluster in trouble. The expected values are those of recordings of a real cluster.
import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const NODES = 'node1.example.com node2.example.com';
const WRONG_INTERFACE = 'pcs resource create front IPaddr2 ip=192.168.90.64 cidr_netmask=24 nic=eth7; sleep 10';

let world: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  await simulation.command(
    'node1',
    `pcs host auth -u hacluster -p centos ${NODES} && pcs cluster setup duo ${NODES} --start --wait=90 &&
     pcs property set stonith-enabled=false && pcs resource create app ocf:pacemaker:Dummy --wait`,
  );
  world = simulation.closed();
});

/** A cluster of its own after these commands; gives what a further command prints on node1. */
async function after(commands: string) {
  const simulation = Simulation.ofFork(world);
  await simulation.command('node1', commands);
  return async (command: string) => (await simulation.command('node1', `{ ${command}; } 2>&1`)).stdout;
}

test('a fatal failure is named by crm_verify, debug-start and the log file', async () => {
  const run = await after(WRONG_INTERFACE);
  expect(await run('crm_verify -LV')).toBe(
    '(unpack_rsc_op) \terror: Preventing front from restarting anywhere because of fatal failure (not configured: [findif] failed) | rc=6 id=front_last_failure_0\n',
  );
  expect(await run('pcs resource debug-start front')).toMatch(
    /^crm_resource: Error performing operation: Not configured\nOperation force-start for front/,
  );
  expect(await run("grep 'Result of probe operation for front' /var/log/pacemaker/pacemaker.log")).toMatch(
    /: not running \| call=\d+ key=front_monitor_0 rc=7\n/,
  );
  expect(await run("journalctl -u pacemaker | grep 'Result of probe operation for front'")).toMatch(/: not running\n/);
});

test('a resource that failed fatally starts without a cleanup once it is corrected', async () => {
  const run = await after(`${WRONG_INTERFACE}; pcs resource update front nic=; sleep 10`);
  expect(await run('crm_resource --locate -r front')).toContain('is running on');
  expect(await run('pcs status')).not.toContain('Failed Resource Actions');
});

test('a stopped resource is not restarted', async () => {
  const run = await after('pcs resource disable app --wait');
  expect(await run('pcs resource restart app')).toBe(
    'Error: app is not running anywhere and so cannot be restarted\ncrm_resource: Error performing operation: No such object\n\n',
  );
});

test('nothing is moved in maintenance mode', async () => {
  const run = await after('pcs property set maintenance-mode=true');
  expect(await run('pcs resource move app')).toBe("Error: 'app' is unmanaged\n");
  expect(await run('pcs resource disable app')).toBe("Warning: 'app' is unmanaged\n");
});

test('attrd_updater answers for every node unless one is named', async () => {
  const run = await after('attrd_updater -n load -U 1; attrd_updater -n load -U 2 -N node2.example.com; sleep 1');
  const second = 'name="load" host="node2.example.com" value="2"\n';
  expect(await run('attrd_updater -Q -n load | sort')).toBe(
    `name="load" host="node1.example.com" value="1"\n${second}`,
  );
  expect(await run('attrd_updater -Q -n load -N node2.example.com')).toBe(second);
});

test('bad health is given as a reason only where no healthy node is left', async () => {
  const run = await after(
    "pcs property set node-health-strategy=migrate-on-red; attrd_updater -n '#health-disk' -U red; sleep 5",
  );
  const reason = "'app' cannot run on unhealthy nodes due to node-health-strategy='migrate-on-red'\n";
  expect(await run('crm_resource --why -r app')).toBe('Resource app is running\n');
  expect(await run('crm_resource --why -r app -N node1.example.com')).toContain(reason);
  await run("attrd_updater -n '#health-disk' -U red -N node2.example.com; sleep 5");
  expect(await run('crm_resource --why -r app')).toBe(`Resource app is not running\n${reason}`);
  expect(await run('pcs resource cleanup app')).toContain(reason);
});

test('a promoted role that no node has is not moved', async () => {
  const run = await after(
    `pcs resource create db ocf:pacemaker:Stateful promotable --wait
     for node in ${NODES}; do pcs resource ban db-clone $node --promoted; done; sleep 10`,
  );
  expect(await run('pcs resource move db-clone --promoted')).toContain("'db-clone' as it is not running at the moment");
});

test('crm_node -q fails without quorum', async () => {
  const run = await after('pcs cluster stop --all; pcs cluster start; sleep 40');
  expect(await run('crm_node -q; echo $?')).toBe('0\n106\n');
});

test('corosync is a failed unit after it has met a newer configuration', async () => {
  const run = await after(
    `pcs cluster stop --all; sed -i 's/^totem {/&\\n config_version: 5/' /etc/corosync/corosync.conf
     pcs cluster sync; pcs cluster start node2.example.com
     sed -i 's/config_version: 5/config_version: 4/' /etc/corosync/corosync.conf; systemctl start corosync; sleep 15`,
  );
  expect(await run('systemctl is-active corosync')).toBe('failed\n');
});

test('a failed monitor of a unit gives the state of the unit', async () => {
  const run = await after(
    `printf '[Service]\\nExecStart=/usr/bin/sleep 100000\\n' > /etc/systemd/system/till.service; systemctl daemon-reload
     pcs node standby node2.example.com; pcs resource create till systemd:till op monitor interval=3s --wait
     systemctl kill -s KILL till; sleep 10`,
  );
  expect(await run('pcs status')).toContain("returned 'not running' (failed) at");
  expect(await run('journalctl -u till')).toMatch(
    /Sent signal SIGKILL to main process \d+ \(sleep\) on client request/,
  );
});

test('a missing agent is named by its file', async () => {
  const run = await after('pcs resource create shop ocf:shop:till --force; sleep 5');
  const reason = 'till: No such file or directory';
  expect(await run('pcs resource debug-start shop')).toContain(`could not be executed (Not installed: ${reason})`);
  expect(await run('journalctl -u pacemaker')).toContain(
    `error: Result of probe operation for shop on node1.example.com: Not installed (${reason})`,
  );
});

test('a refresh tells of a shutdown lock', async () => {
  const run = await after(
    `pcs property set shutdown-lock=true; pcs constraint location app prefers node2.example.com=100; sleep 5
     pcs cluster stop node2.example.com; sleep 5`,
  );
  expect(await run('pcs resource refresh app node=node2.example.com')).toContain(
    "'app' is locked to node node2.example.com due to shutdown\n",
  );
});

test('pcs cluster enable names a node that no longer knows the token', async () => {
  const simulation = Simulation.ofFork(world);
  await simulation.command('node2', 'rm /var/lib/pcsd/pcs_users.conf');
  expect((await simulation.command('node1', 'pcs cluster enable --all')).stderr).toContain(
    'node2.example.com: {"notauthorized":"true"}\nError: unable to enable all nodes\nUnable to authenticate to node2',
  );
});
