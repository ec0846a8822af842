import { startWorld } from '../../src/lab/worlds/worlds';
import { powerOn } from '../../src/machine/power';
import { Simulation } from '../../src/simulation/simulation';
import { withToolSet } from '../../src/simulation/tool-set';
import type { ToolSetName } from '../../src/world/tool-set';
import type { World } from '../../src/world/world';

/** Where examples begin: a start world, or another start, with machines switched on and commands typed. */
interface Start {
  readonly world?: string;
  readonly after?: string;
  readonly on?: readonly string[];
  readonly typed?: readonly [machine: string, command: string][];
  /** Simulated seconds to wait afterwards. */
  readonly settles?: number;
}

const NODES = 'node1.example.com node2.example.com node3.example.com';

export const starts: Readonly<Record<string, Start>> = {
  // The hypervisor and four machines of the course: as installed, and with everything that a cluster needs.
  bare: { world: 'bare' },
  ready: { world: 'ready' },
  // The hypervisor before anything is installed on it.
  empty: { world: 'empty' },
  // Two clusters and an arbitrator.
  booth: { world: 'booth' },
  // With further disks.
  san: { world: 'san' },
  // Three of them as a cluster that can fence by the fourth one's disks.
  scsi: {
    after: 'san',
    typed: [
      ...['node1', 'node2', 'node3'].map((node): [string, string] => [
        node,
        'dnf -y --enablerepo=highavailability install fence-agents-scsi',
      ]),
      ['node1', `pcs host auth -u hacluster -p centos ${NODES}`],
      ['node1', `pcs cluster setup ha_cluster_lab ${NODES} --start --wait=60`],
    ],
  },
  // The machines on which storage and host tools were recorded.
  hosts: { world: 'hosts' },
  // Corosync and the DLM without Pacemaker. The file system has two journals, which node1 and node2 take.
  gfs2: {
    after: 'san',
    typed: [
      ['node1', `pcs host auth -u hacluster -p centos ${NODES}; pcs cluster setup trio ${NODES}`],
      ...['node1', 'node2', 'node3'].map((node): [string, string] => [
        node,
        `dnf -y --enablerepo=resilientstorage install dlm lvm2-lockd gfs2-utils
        sed -i 's/# use_lvmlockd = 0/use_lvmlockd = 1/' /etc/lvm/lvm.conf; systemctl start dlm lvmlockd`,
      ]),
      ['node1', 'vgcreate --shared vg /dev/sdb; lvcreate -asy -L 1G -n lv vg; mkfs.gfs2 -O -j2 -t trio:fs /dev/vg/lv'],
      ['node1', 'mount /dev/vg/lv /mnt'],
      ['node2', 'vgchange --lock-start; vgchange -asy; mount /dev/vg/lv /mnt'],
      ['node3', 'vgchange --lock-start; vgchange -asy'],
    ],
  },
  // The machines of the recorded clusters.
  alone: { world: 'recording', on: ['node1'], settles: 30 },
  nodes: { world: 'recording', on: ['node1', 'node2', 'node3'], settles: 30 },
  // Commands on a CIB file need no cluster, so they can be recorded wherever pcs is installed.
  file: { after: 'alone', typed: [['node1', 'cibadmin --empty > cib.xml']] },
  cluster: {
    after: 'nodes',
    typed: [
      ['node1', `pcs host auth -u hacluster -p centos ${NODES}`],
      ['node1', `pcs cluster setup ha_cluster_lab ${NODES} --start --wait=60`],
      ['node1', 'pcs property set stonith-enabled=false'],
    ],
    settles: 60,
  },
  // A further machine for qnetd. Debian's package leaves it unable to read its certificates, hence the chown.
  device: {
    after: 'cluster',
    on: ['node5'],
    settles: 30,
    typed: [
      ['node5', 'chown coroqnetd:coroqnetd /etc/corosync/qnetd'],
      ['node1', 'pcs host auth -u hacluster -p centos node5.example.com'],
    ],
  },
};

const made = new Map<string, Promise<World>>();

/** `current/NAME` is the start NAME with the current tools, which also run the start's own commands. */
export function parseStart(start: string): { name: string; tools: ToolSetName } {
  const name = start.replace(/^current\//, '');
  return { name, tools: name === start ? 'course' : 'current' };
}

/** The world of a start, built once and shared by forking. */
export function startOf(name: string): Promise<World> {
  let world = made.get(name);
  if (!world) {
    world = make(name);
    made.set(name, world);
  }
  return world;
}

async function make(fullName: string): Promise<World> {
  const { name, tools } = parseStart(fullName);
  const start = Object.hasOwn(starts, name) ? starts[name] : undefined;
  if (!start) throw new Error(`no start "${name}"; there are: ${Object.keys(starts).join(', ')}`);
  const simulation = Simulation.ofFork(
    start.after === undefined
      ? await withToolSet(await startWorld(start.world ?? name, 1), tools)
      : await startOf(fullName.slice(0, -name.length) + start.after),
  );
  const { runtime } = simulation;
  runtime.transact((world) => {
    for (const machine of start.on ?? []) powerOn(world, machine);
  });
  const settle = () => runtime.run(runtime.world.now + (start.settles ?? 0) * 1000);
  if (start.on) await settle();
  for (const [machine, command] of start.typed ?? []) {
    const { status, stderr } = await simulation.command(machine, command);
    if (status !== 0) throw new Error(`start "${name}": ${command}: ${stderr}`);
  }
  if (start.typed) await settle();
  return simulation.world;
}
