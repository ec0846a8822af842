import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const INSTALL = 'dnf -y -q --enablerepo=highavailability install';
const CONF = '/etc/corosync/corosync.conf';

let world: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  await simulation.command(
    'node1',
    `pcs host auth -u hacluster -p centos node1 node2 node3 && pcs cluster setup duo node1 node2 --start --wait=90 &&
     pcs property set stonith-enabled=false`,
  );
  world = simulation.closed();
});

/** A shell on a copy of the two-node cluster. It gives what a command printed, errors included. */
function shell() {
  const simulation = Simulation.ofFork(world);
  return async (command: string, machine = 'node1') =>
    (await simulation.command(machine, `{ ${command}; } 2>&1`)).stdout;
}

test('pcs resource move --promoted switches the roles over, and they stay', async () => {
  const run = shell();
  await run('pcs resource create db ocf:pacemaker:Stateful promotable --wait');
  const [, standby] = /Unpromoted: \[ (\w+)/.exec(await run('pcs resource')) ?? [];
  expect(await run(`pcs resource move db-clone ${standby} --promoted`)).toContain(`is promoted on node '${standby}'`);
  expect(await run('sleep 60; pcs resource')).toContain(`* Promoted: [ ${standby} ]`);
  expect(await run('cat /run/Stateful-db.state', standby)).toBe('Promoted\n');
});

describe('the links of a running cluster', () => {
  const addLink = async (run: ReturnType<typeof shell>) => {
    const address = async (node: string) => /192\.168\.122\.\d+/.exec(await run('ip -br a', node))?.[0];
    await run(`pcs cluster link add node1=${await address('node1')} node2=${await address('node2')}; sleep 10`);
  };

  test('one that is added connects, and carries the cluster when the first is removed', async () => {
    const run = shell();
    await addLink(run);
    expect(await run('corosync-cfgtool -s')).toMatch(/LINK ID 1.*2:\tconnected/s);
    await run('pcs cluster link remove 0; sleep 30');
    expect(await run('corosync-cfgtool -s')).not.toContain('LINK ID 0');
    expect(await run('ss -ulpn | grep corosync')).not.toContain('192.168.90.');
    expect(await run('ip link set eth1 down; sleep 30; corosync-quorumtool')).toMatch(/Nodes: +2/);
  });

  test('one that is removed carries nothing', async () => {
    const run = shell();
    await addLink(run);
    await run('pcs cluster link remove 1; ip link set eth1 down; sleep 30');
    expect(await run('corosync-quorumtool')).toMatch(/Nodes: +1/);
  });

  test('another address for a link is refused by the daemon', async () => {
    const run = shell();
    await run(`sed -i 's/ring0_addr: node2/ring0_addr: 192.168.90.77/' ${CONF}; corosync-cfgtool -R; sleep 30`);
    expect(await run('journalctl -u corosync')).toContain('(addr changed from 192.168.90.120 to 192.168.90.77)');
    expect(await run('corosync-quorumtool')).toMatch(/Nodes: +2/);
  });
});

describe("corosync's logging", () => {
  /** Reloads with these options, and gives what a further reload writes to the journal and to the file. */
  async function logged(options: string) {
    const run = shell();
    await run(`sed -i 's/timestamp: on/&\\n${options}/' ${CONF}; corosync-cfgtool -R; sleep 5`);
    const notices = await run('journalctl -t quorate');
    await run(': > /var/log/cluster/corosync.log; corosync-cfgtool -R; sleep 1');
    const journal = await run('journalctl -u corosync --since=-3s');
    return { notices, journal, file: await run('cat /var/log/cluster/corosync.log') };
  }

  test('each destination has its own priority', async () => {
    const { journal, file } = await logged('syslog_priority: notice');
    expect(journal).toContain('Config reload requested');
    expect(journal).not.toContain('Configuring link 0');
    expect(file).toContain('Configuring link 0');
  });

  test('a subsystem has its own settings', async () => {
    const { file } = await logged('timestamp: hires\\nlogger_subsys {\\nsubsys: TOTEM\\nto_logfile: no\\n}');
    expect(file).toMatch(/:\d\d\.\d{3} .*Config reload requested/);
    expect(file).not.toContain('TOTEM');
  });

  test.each(['debug: on', 'logfile_priority: debug', 'fileline: on'])('%s is reported', async (option) => {
    expect((await logged(option)).notices).toContain('is not simulated');
  });
});

test('an agent without execute permission fails with insufficient privileges', async () => {
  const run = shell();
  await run('chmod -x /usr/lib/ocf/resource.d/heartbeat/Dummy', 'node2');
  const status = await run('pcs resource create d ocf:heartbeat:Dummy; sleep 10; pcs status');
  expect(status).toMatch(/on node2 .*Permission denied/);
});

test("a fence agent's debug file has the conversation with the device", async () => {
  const run = shell();
  const call = 'fence_virsh -a 192.168.122.1 -l root -p centos -n node3 -o status';
  await run(`${INSTALL} fence-agents-virsh; ${call} -v -D said`);
  expect(await run('cat said')).toMatch(/Sent: virsh domstate node3.*Received: running/s);
  expect(await run(`${call} -D /no/said`)).toContain('Unable to create file /no/said');
});

describe('sbd without a disk, beside a quorum device', () => {
  async function start(options: string) {
    const run = shell();
    for (const node of ['node1', 'node2']) await run(`${INSTALL} corosync-qdevice sbd`, node);
    await run(`${INSTALL} corosync-qnetd && pcs qdevice setup model net --enable --start`, 'node3');
    await run(`pcs quorum device add model net host=node3 algorithm=ffsplit; pcs stonith sbd enable ${options}`);
    await run('pcs cluster stop --all; pcs cluster start --all; sleep 120');
    return run;
  }

  test("doesn't start while the device's sync_timeout is the longer timeout", async () => {
    const run = await start('');
    expect(await run('journalctl -u sbd')).toContain('Quorum is distrusted');
    expect(await run('systemctl is-active sbd pacemaker')).toBe('failed\ninactive\n');
  });

  test('resets the node when it becomes the longer one', async () => {
    const run = await start('SBD_WATCHDOG_TIMEOUT=35');
    expect(await run('systemctl is-active sbd pacemaker')).toBe('active\nactive\n');
    const boot = await run('cat /proc/sys/kernel/random/boot_id');
    await run(`sed -i 's/model: net/&\\nsync_timeout: 60000/' ${CONF}; corosync-cfgtool -R`);
    await run('sleep 120', 'node3');
    expect(await run('cat /proc/sys/kernel/random/boot_id')).not.toBe(boot);
  });
});
