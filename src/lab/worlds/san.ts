import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';

const PREFIX = 'iqn.2023-02.com.example';
const GROUP = `iscsi/${PREFIX}:blocks/tpg1`;
const SETTLE_MS = 5000;

/** The course's commands to export file-backed disks to the given nodes, persistently. */
export function targetScript(disks: readonly string[], size: string, nodes: readonly string[]): string {
  return `systemctl enable --now target
mkdir -p /var/lib/iscsi_disks
targetcli iscsi/ create ${PREFIX}:blocks
for disk in ${disks.join(' ')}; do
  targetcli backstores/fileio create $disk /var/lib/iscsi_disks/$disk.img ${size}
  targetcli ${GROUP}/luns create /backstores/fileio/$disk
done
for node in ${nodes.join(' ')}; do targetcli ${GROUP}/acls create ${PREFIX}:$node.init; done
targetcli saveconfig`;
}

/** The course's commands to log a node in to the target. */
export function initiatorScript(node: string, portal: string): string {
  return `echo InitiatorName=${PREFIX}:${node}.init > /etc/iscsi/initiatorname.iscsi
iscsiadm -m discovery -t sendtargets -p ${portal} --login`;
}

/** Runs set-up commands under `set -e`, and throws if any fails. */
export async function mustRun(simulation: Simulation, machine: string, ...lines: string[]): Promise<void> {
  const { status, stderr } = await simulation.command(machine, ['set -e', ...lines].join('\n'));
  if (status !== 0) throw new Error(`a start world can't be set up on ${machine}: ${stderr}`);
}

/** `ready` after the chapters on iSCSI: node4 exports three disks of 2 GiB, which all four nodes have as sdb, sdc and sdd. */
export async function withSan(ready: World, nodes: readonly string[]): Promise<World> {
  const simulation = Simulation.ofFork({ ...ready, name: 'san' }).writingThrough();
  const firewall = 'firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload';
  await mustRun(
    simulation,
    'node4',
    'dnf install -y targetcli',
    firewall,
    targetScript(['sdb', 'sdc', 'sdd'], '2G', nodes),
  );
  for (const node of nodes)
    await mustRun(simulation, node, 'dnf install -y iscsi-initiator-utils', initiatorScript(node, '192.168.90.140'));
  await simulation.runtime.run(simulation.world.now + SETTLE_MS);
  return simulation.world;
}
