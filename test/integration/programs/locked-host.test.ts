import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { HOST_IS_LOCKED } from '../../../src/programs/network/ssh/locked-host';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

const SSH = 'sshpass -p centos ssh -o StrictHostKeyChecking=no 192.168.122.1';
const AGENT = 'fence_virsh -a 192.168.122.1 -l root -p centos';

const open = new Sandbox(await startWorld('ready', 1));
await open.type({
  machine: 'node1',
  command: `dnf -y --enablerepo=highavailability install fence-agents-virsh libvirt-client; mkdir -p /root/.ssh; ssh-keygen -q -N '' -f /root/.ssh/id_rsa; ${SSH} virsh destroy node3`,
});
const locked = { ...open.world, lab: { locked: ['host'] } } as World;

async function typed(command: string) {
  const sandbox = new Sandbox(locked);
  const { status, stdout, stderr } = await sandbox.type({ machine: 'node1', command });
  const off = Object.values(sandbox.world.machines).flatMap(({ name, power }) => (power === 'off' ? name : []));

  return { status, output: stdout + stderr, off };
}

test.each([
  `${SSH} virsh destroy node2`,
  `${SSH} 'virsh list; virsh destroy node2'`,
  `${SSH} 'virsh domstate $(virsh destroy node2)'`,
  `echo virsh destroy node2 | ${SSH}`,
  `echo virsh destroy node2 | ${SSH} bash`,
  'sshpass -p centos scp /etc/hosts 192.168.122.1:/etc/cron.d/',
  'sshpass -p centos ssh-copy-id 192.168.122.1; virsh -c qemu+ssh://192.168.122.1/system destroy node2',
])('a locked hypervisor refuses %s', async (command) => {
  expect(await typed(command)).toMatchObject({ output: expect.stringContaining(HOST_IS_LOCKED), off: ['node3'] });
});

test("an agent's plug carries no command along", async () => {
  expect(await typed(`${AGENT} -o status -n 'node1;virsh destroy node2'`)).toMatchObject({ status: 1, off: ['node3'] });
});

test.each([
  [`${SSH} virsh start node3`, []],
  [`printf 'virsh list --all\\nvirsh start node3\\nexit\\n' | ${SSH}`, []],
  ['sshpass -p centos ssh-copy-id 192.168.122.1 && ssh 192.168.122.1 virsh domstate node3', ['node3']],
  [`${AGENT} -o off -n node2`, ['node2', 'node3']],
])('it allows %s', async (command, off) => {
  expect(await typed(command)).toMatchObject({ status: 0, off });
});
