import { type Cluster, clustersOf } from '../../../analysis/facts/clusters';
import { isSame } from '../../../analysis/facts/meaning';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { machineRunning, spareMachine } from '../../../analysis/facts/selected-resources';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { World } from '../../../world/world';
import { optionOf } from '../../expressions/settings';
import { clusterShellOn, hasPackage } from './cluster-shell';
import { appended, type Mutant } from './mutant';

const UNSAFE_PROPERTIES = {
  'stonith-enabled': 'false',
  'startup-fencing': 'false',
  'no-quorum-policy': 'ignore',
  'maintenance-mode': 'true',
};

function commandsFor(solved: World, { cib, machine, nodes }: Cluster): { machine: string; commands: string[] } {
  const primitives = primitivesIn(cib);
  const device = primitives.find((each) => each.class === 'stonith');
  const resource = primitives.findLast((each) => each.class !== 'stonith' && machineRunning(solved, each.id));
  const unit = primitives.find((each) => each.class === 'systemd' || each.type === 'apache');
  // On a node that runs nothing, the service shows no sign of the change.
  const spare = (resource && spareMachine(solved, resource.id)) ?? machine.name;
  const node = nodes.find((each) => each.machine.name === spare);
  const target = node?.machine ?? machine;
  const shell = clusterShellOn(target);
  if (!shell) return { machine: spare, commands: [] };

  const webServer = hasPackage(target, 'apache2') ? 'apache2' : 'httpd';
  const commands = [
    ...Object.entries(UNSAFE_PROPERTIES).flatMap(([name, value]) =>
      isSame(solved, optionOf(solved, name), value) ? [] : shell.setProperty(`${name}=${value}`),
    ),
    shell.standby,
    shell.disableCluster,
    ...(hasPackage(target, 'firewalld') ? ['firewall-cmd --permanent --remove-service=high-availability'] : []),
    ...(device ? [shell.disableDevice(device.id)] : []),
    ...(unit ? [`systemctl enable ${unit.class === 'systemd' ? unit.type : webServer}`] : []),
    ...(resource
      ? [
          shell.unmanage(resource.id),
          ...shell.spoilOperations(resource.id),
          shell.ban(resource.parents[0] ?? resource.id, node?.name ?? spare),
        ]
      : []),
  ];
  return { machine: spare, commands };
}

/** The solution, and then a shortcut or leftover that weakens most clusters, whatever the lab is about. */
export const weakenings = (steps: readonly ScriptStep[], solved: World): Mutant[] =>
  clustersOf(solved).flatMap((cluster) => {
    const { machine, commands } = commandsFor(solved, cluster);
    return commands.map((command) => appended(steps, machine, command));
  });
