import { expect, test } from 'vitest';
import { networkLab } from '../network-lab';

const PING = 'ping -c1 -W1 192.168.90.110 >/dev/null; echo $?';
const ACTIVE = "grep 'Active Slave' /proc/net/bonding/bond0";
const ADDRESS = 'ipv4.method manual ipv4.addresses 192.168.90.110/24';
const FREE_ETH1 = 'nmcli con delete "$(nmcli -g GENERAL.CONNECTION dev show eth1)"';

/** The cluster, with a second card of node1 on the cluster network. */
async function twoCards() {
  const lab = await networkLab('cluster');
  await lab.run('host', 'virsh attach-interface node1 network internal --model virtio --live --config');
  const cable = (nic: string, plugged: boolean) => {
    const mac = lab.simulation.world.machines.node1?.network.nics.find(({ name }) => name === nic)?.mac;
    return lab.run('host', `virsh domif-setlink node1 ${mac} ${plugged ? 'up' : 'down'}`);
  };
  return { ...lab, cable };
}

test('an active-backup bond keeps corosync up through a pulled cable, and returns after a reboot', async () => {
  const { run, cable } = await twoCards();
  await run(
    'node1',
    `${FREE_ETH1}
     nmcli con add type bond ifname bond0 bond.options mode=active-backup,primary=eth1 ${ADDRESS}
     nmcli con add type ethernet ifname eth1 master bond0; nmcli con add type bond-slave ifname eth2 master bond0; sleep 20`,
  );
  expect(await run('node1', `${ACTIVE}; ip -o link show eth2`)).toMatch(/Slave: eth1\n.*SLAVE,UP.* master bond0 /);
  await cable('eth1', false);
  expect(await run('node2', 'sleep 20; corosync-quorumtool')).toMatch(/^Nodes: +2$/m);
  expect(await run('node1', `${ACTIVE}; cat /sys/class/net/{eth1,bond0}/carrier`)).toBe(
    'Currently Active Slave: eth2\n0\n1\n',
  );
  await cable('eth2', false);
  expect(await run('node2', PING)).toBe('1\n');
  await cable('eth2', true);
  await cable('eth1', true);
  expect(await run('node1', ACTIVE)).toContain('eth1');
  await run('host', 'virsh destroy node1; virsh start node1; sleep 60');
  expect(await run('node2', PING)).toBe('0\n');
  expect(await run('node1', 'cat /sys/class/net/bond0/bonding/slaves')).toBe('eth1 eth2\n');
  await run('node1', 'pcs cluster start --wait');
  expect(await run('node1', `nmcli con down "$(nmcli -g GENERAL.CONNECTION dev show eth1)"; ${ACTIVE}`)).toContain(
    'Slave: eth2',
  );
  expect(await run('node2', 'sleep 20; corosync-quorumtool')).toMatch(/^Nodes: +2$/m);
});

test.each([
  ['miimon 100', '0\n'],
  ['miimon 0', '1\n'],
])('a bond made with ip and %s answers ping with status %j after a pulled cable', async (option, status) => {
  const { run, cable } = await twoCards();
  await run('node1', `${FREE_ETH1}; ip link add bond0 type bond mode active-backup ${option}`);
  expect(await run('node1', 'ip link set eth1 master bond0')).toBe('Error: Device can not be enslaved while up.\n');
  await run(
    'node1',
    'for n in eth1 eth2; do ip link set $n down; ip link set $n master bond0; done; ip link set bond0 up; ip a add 192.168.90.110/24 dev bond0',
  );
  expect(await run('node2', PING)).toBe('0\n');
  await cable('eth1', false);
  expect(await run('node2', PING)).toBe(status);
  expect(await run('node1', 'ip link del bond0; ls /sys/class/net')).toBe('eth0\neth1\neth2\nlo\n');
});

test.each(['miimon=100,downdelay=20000', 'miimon=600000'])('a bond with %s fails over late', async (options) => {
  const { run, cable } = await twoCards();
  await run(
    'node1',
    `pcs cluster stop --all; ${FREE_ETH1}
     nmcli con add type bond ifname bond0 bond.options mode=active-backup,${options} ${ADDRESS}
     for port in eth1 eth2; do nmcli con add type ethernet ifname $port master bond0; done`,
  );
  await cable('eth1', false);
  await cable('eth1', true);
  expect(await run('node1', `sleep 600; ${ACTIVE}`)).toContain('eth1');
  await cable('eth1', false);
  expect(await run('node2', `sleep 10; ${PING}`)).toBe('1\n');
  expect(await run('node2', `sleep 600; ${PING}`)).toBe('0\n');
});

test('corosync starts on a bridge', async () => {
  const { run } = await networkLab('cluster');
  await run(
    'node1',
    `pcs cluster stop --force; ${FREE_ETH1}; nmcli con add type bridge ifname br0 con-name br0 stp no ${ADDRESS}
     nmcli con add type bridge-slave ifname eth1 master br0; pcs cluster start; sleep 20`,
  );
  expect(await run('node2', 'corosync-quorumtool')).toMatch(/^Nodes: +2$/m);
  await run('node1', 'nmcli con down br0');
  expect(await run('node2', PING)).toBe('1\n');
  await run('node1', 'nmcli con up br0');
  expect(await run('node2', PING)).toBe('0\n');
});

test.each([
  ['nmcli con add type bond ifname b bond.options mode=fast', "'fast' not among [balance-rr"],
  ['nmcli con add type bond ifname b bond.options mode=1,arp_interval=200', 'arp_interval is not simulated'],
  ['nmcli con add type bond ifname b arp-interval 200', 'arp_interval is not simulated'],
  ['nmcli con add type ethernet ifname eth1 master nothing', "Cannot set 'master' without 'slave-type'"],
  ['ip link add link eth1 name v type vlan id 5', 'the link type vlan is not simulated'],
  ['ip link set eth1 down; cat /sys/class/net/eth{0,1}/operstate', 'up\ndown\n'],
])('%s', async (command, output) => {
  expect(await (await networkLab('ready')).run('node1', command)).toContain(output);
});

test.each([
  ['con down eth1', 'eth1\n'],
  ['dev disconnect eth1', '\n'],
])('after nmcli %s, a new bond has the ports %j', async (command, ports) => {
  const { run } = await networkLab('cluster');
  await run('node1', `nmcli ${command}; nmcli con add type bond ifname bond0 ${ADDRESS}`);
  await run('node1', 'nmcli con add type ethernet ifname eth1 master bond0');
  expect(await run('node1', 'echo $(cat /sys/class/net/bond0/bonding/slaves)')).toBe(ports);
});

test('a profile that was taken down stays down until it is modified', async () => {
  const { run } = await networkLab('cluster');
  await run('node1', 'nmcli con down eth1; nmcli con reload');
  expect(await run('node2', PING)).toBe('1\n');
  await run('node1', 'nmcli con modify eth1 ipv4.dns 192.168.90.1');
  expect(await run('node2', PING)).toBe('0\n');
});
