/** Random work and faults around a snapshot. A revert must restore the machine exactly, and leave shared disks as others wrote them. */
import { deepStrictEqual, strictEqual } from 'node:assert';
import * as fc from 'fast-check';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { Simulation } from '../../../src/simulation/simulation';
import { readMedium } from '../../../src/storage/medium';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { mustRun, setUp } from '../driver';
import { checkSchedules } from '../schedules';

const SCHEDULES_PER_ROUND = 3;
export const NODES = 'node1.example.com node2.example.com node3.example.com';

const SETUP = [
  {
    node: 'host',
    cmd: `qemu-img create -f qcow2 /srv/own 1G; qemu-img create /srv/shared 1G
    virsh attach-disk node1 /srv/own vdb --subdriver qcow2 --persistent
    for n in 1 2; do virsh attach-disk node$n /srv/shared vdc --mode shareable --persistent; done`,
  },
  {
    node: 'node1',
    cmd: `pcs host auth -u hacluster -p centos ${NODES}; pcs cluster setup demo ${NODES} --enable --start --wait=120
    pcs property set stonith-enabled=false; mkfs.xfs /dev/vdb; mount /dev/vdb /mnt`,
  },
];

let cluster: Promise<World> | undefined;

/** node1 is in a cluster, has a disk of its own (vdb), and shares one through the hypervisor (vdc) and one over iSCSI (sdb). */
export async function forkOfCluster(): Promise<Simulation> {
  cluster ??= setUp('san', SETUP);
  return Simulation.ofFork(await cluster);
}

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

/** The state of node1, its own disk and its pending events at the moment when a command on the host takes effect. */
async function atEffect(simulation: Simulation, command: string, kind: string): Promise<unknown> {
  let seen: string | undefined;
  const known = simulation.world.history.at(-1);
  const stop = simulation.runtime.kernel.subscribe(({ history, machines, queue, now }) => {
    if (seen || history.at(-1) === known || history.at(-1)?.kind !== kind) return;
    // These fields belong to the hypervisor, not to the guest.
    const { snapshots, saved, domainId, offReason, ...guest } = machines.node1 as Machine;
    const events = queue
      .filter((event) => event.machine === machine)
      .map(({ type, time, payload }) => [type, time - now, payload]);
    seen = JSON.stringify({ guest, events, own: readMedium(machines.host as Machine, '/srv/own') }, (key, value) =>
      key === 'tap' ? undefined : value,
    );
  });
  await mustRun(simulation, 'host', command);
  stop();
  return JSON.parse(seen ?? '');
}

const steps = (maxLength: number) => fc.array(fc.constantFrom(...STEPS), { maxLength });
const schedules = fc.record({ before: steps(4), isOff: fc.boolean(), after: steps(8) });

async function revert({ before, isOff, after }: { before: Step[]; isOff: boolean; after: Step[] }): Promise<string[]> {
  const simulation = await forkOfCluster();
  const readFiles = () => mustRun(simulation, 'host', 'virt-cat -d node1 /etc/hostname /etc/passwd');
  await play(simulation, isOff ? [...before, { kind: 'power', machine, action: 'off' }] : before);
  const taken = await atEffect(simulation, 'virsh snapshot-create-as node1 then', 'machine.snapshot');
  const files = await readFiles();
  await mustRun(simulation, 'node2', 'for disk in vdc sdb; do mkfs.xfs -L later /dev/$disk; done');
  // Twice, because running on from a snapshot must not change it.
  for (const each of [after, after.toReversed()]) {
    await play(simulation, each);
    deepStrictEqual(await atEffect(simulation, 'virsh snapshot-revert node1 then', 'machine.reverted'), taken);
  }
  strictEqual(await readFiles(), files);
  const labels = await mustRun(
    simulation,
    'node2',
    'for disk in vdc sdb; do blkid -p -s LABEL -o value /dev/$disk; done',
  );
  return labels === 'later\nlater\n' ? [] : [`the shared disks lost their labels: ${labels}`];
}

export const searchSnapshots = (seed: number) => checkSchedules(schedules, revert, seed, SCHEDULES_PER_ROUND);
