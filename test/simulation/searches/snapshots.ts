import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { exists } from '../../../src/machine/files';
import { Simulation } from '../../../src/simulation/simulation';
import { readMedium } from '../../../src/storage/medium';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';

/** `RUNS=500 SEED=7 npx vitest run snapshots.properties` tries more. */
const RUNS = Number(process.env.RUNS ?? 25);
const SEED = Number(process.env.SEED ?? 1);
const TIMEOUT = { timeout: 60_000 + 2000 * RUNS };
const NODES = 'node1.example.com node2.example.com node3.example.com';

async function must(simulation: Simulation, machine: string, command: string): Promise<string> {
  const { status, stdout, stderr } = await simulation.command(machine, `set -e; ${command}`, { limit: 600_000 });
  expect(status, `${command}: ${stderr}`).toBe(0);
  return stdout;
}

/** node1 is in a cluster, has a disk of its own (vdb), and shares one by the hypervisor (vdc) and one over iSCSI (sdb). */
let start: World;
beforeAll(async () => {
  const simulation = Simulation.ofFork(await startWorld('san', 1));
  await must(
    simulation,
    'host',
    `qemu-img create -f qcow2 /srv/own 1G; qemu-img create /srv/shared 1G
    virsh attach-disk node1 /srv/own vdb --subdriver qcow2 --persistent
    for n in 1 2; do virsh attach-disk node$n /srv/shared vdc --mode shareable --persistent; done`,
  );
  await must(
    simulation,
    'node1',
    `pcs host auth -u hacluster -p centos ${NODES}; pcs cluster setup demo ${NODES} --enable --start --wait=120
    pcs property set stonith-enabled=false; mkfs.xfs /dev/vdb; mount /dev/vdb /mnt`,
  );
  start = simulation.world;
}, 120_000);

type Step = { readonly on: string; readonly type: string } | Fault;

const typed = (on: string, ...lines: string[]) => lines.map((type) => ({ on, type }));
const machine = 'node1';
const STEPS: readonly Step[] = [
  ...typed(
    'node1',
    'date >> /root/note',
    'date >> /mnt/note',
    'date >> /mnt/note; sync',
    'umount /mnt; mkfs.ext4 -F /dev/vdb',
    'useradd someone',
    'rm -rf /etc/ssh',
    'hostnamectl set-hostname other',
    'systemctl stop chronyd',
    'firewall-cmd --add-port=80/tcp',
    'ip address add 10.1.1.1/24 dev eth1',
    'dnf -y install bc',
    'pcs cluster stop --force',
  ),
  ...typed(
    'host',
    'sleep 20',
    'virsh suspend node1',
    'virsh managedsave node1',
    'virsh start node1; sleep 20',
    'virsh setmem node1 2G --config',
    'virsh detach-disk node1 vdb --persistent',
    'virsh attach-interface node1 network storage',
    'virsh snapshot-create-as node1 other',
    'virsh snapshot-revert node1 other',
    'virt-customize -d node1 --hostname changed',
  ),
  ...(['on', 'off', 'reset', 'crash', 'shutdown', 'reboot', 'freeze', 'thaw'] as const).map(
    (action): Fault => ({ kind: 'power', machine, action }),
  ),
  { kind: 'cable', machine, nic: 'eth1', plugged: false },
  { kind: 'process', machine, name: 'corosync', action: 'kill' },
  { kind: 'disk', machine, action: 'fill' },
];

async function play(simulation: Simulation, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    if ('kind' in step) simulation.runtime.transact((world) => injectFault(world, step));
    else if (simulation.world.machines[step.on]?.power === 'running')
      await simulation.command(step.on, step.type, { limit: 120_000 });
  }
}

/** All of node1, its own disk and what is about to happen in it, at the moment when a command of the host takes effect. */
async function atEffect(simulation: Simulation, command: string, kind: string): Promise<unknown> {
  let seen: string | undefined;
  const known = simulation.world.history.at(-1);
  const stop = simulation.runtime.kernel.subscribe(({ history, machines, queue, now }) => {
    if (seen || history.at(-1) === known || history.at(-1)?.kind !== kind) return;
    // These are the hypervisor's notes about it.
    const { snapshots, saved, domainId, offReason, ...guest } = machines.node1 as Machine;
    const events = queue
      .filter((event) => event.machine === machine)
      .map(({ type, time, payload }) => [type, time - now, payload]);
    seen = JSON.stringify({ guest, events, own: readMedium(machines.host as Machine, '/srv/own') }, (key, value) =>
      key === 'tap' ? undefined : value,
    );
  });
  await must(simulation, 'host', command);
  stop();
  return JSON.parse(seen ?? '');
}

test('a revert gives back the machine as it was, and shared disks keep what others wrote', TIMEOUT, async () => {
  const steps = (maxLength: number) => fc.array(fc.constantFrom(...STEPS), { maxLength });
  const property = fc.asyncProperty(steps(4), fc.boolean(), steps(8), async (before, isOff, after) => {
    const simulation = Simulation.ofFork(start);
    await play(simulation, isOff ? [...before, { kind: 'power', machine, action: 'off' }] : before);
    const taken = await atEffect(simulation, 'virsh snapshot-create-as node1 then', 'machine.snapshot');
    const note = await must(simulation, 'host', 'virt-cat -d node1 /etc/hostname /etc/passwd');
    await must(simulation, 'node2', 'for disk in vdc sdb; do mkfs.xfs -L later /dev/$disk; done');
    // Twice: going on from a snapshot must not change it.
    for (const each of [after, after.toReversed()]) {
      await play(simulation, each);
      expect(await atEffect(simulation, 'virsh snapshot-revert node1 then', 'machine.reverted')).toEqual(taken);
    }
    expect(await must(simulation, 'host', 'virt-cat -d node1 /etc/hostname /etc/passwd')).toBe(note);
    expect(await must(simulation, 'node2', 'for disk in vdc sdb; do blkid -p -s LABEL -o value /dev/$disk; done')).toBe(
      'later\nlater\n',
    );
  });
  await fc.assert(property, { numRuns: RUNS, seed: SEED, endOnFailure: true });
});

test.each(['1', '2', '3', '1 2 3 4'])(
  'a cluster and its SAN go on after nodes %s have gone back in time',
  TIMEOUT,
  async (nodes) => {
    const simulation = Simulation.ofFork(start);
    await must(simulation, 'host', `for n in ${nodes}; do virsh snapshot-create-as node$n then; done`);
    await must(simulation, 'node2', 'pcs resource create later ocf:pacemaker:Dummy --wait');
    await must(simulation, 'host', `for n in ${nodes}; do virsh snapshot-revert node$n then; done; sleep 180`);
    await must(simulation, 'node1', 'pcs resource create last ocf:pacemaker:Dummy clone --wait=120; mkfs.xfs /dev/sdb');
    const views = [];
    for (const node of ['node1', 'node2', 'node3'])
      views.push(await must(simulation, node, "pcs status | grep -E 'DC|Online|Started|Stopped'"));
    expect(new Set(views).size).toBe(1);
    expect(views[0]).toContain(`Started: [ ${NODES} ]`);
    const copies = Object.values(simulation.world.machines).filter((each) => exists(each, '/run/Dummy-later.state'));
    expect(copies.length).toBe(views[0]?.includes('later') ? 1 : 0);
  },
);
