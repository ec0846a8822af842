import { entryOf } from '../kernel/records';
import { hostCheck, isListed, plugOf } from '../pacemaker/fencer/hosts';
import type { Cluster } from '../pacemaker/scheduler/model/cluster';
import type { Node } from '../pacemaker/scheduler/model/resource';
import { parseRole, Role } from '../pacemaker/scheduler/model/role';
import { isRemote, primitivesOf } from '../pacemaker/scheduler/model/tree';
import type { FenceDevice } from '../world/fencing';
import type { World } from '../world/world';
import { constraintsOf } from './constraints';
import { controllerOf } from './fence-controller';
import type { FencePath, RemoteView, SiteView } from './site-view';

/** Whether a device can fence a node; undefined if only the device can tell and no fencer has asked it yet. */
function canFence(world: World, id: string, device: FenceDevice, node: string): boolean | undefined {
  const check = hostCheck(device, undefined);
  if (check === 'none') return true;
  if (check === 'static-list') return isListed(device, node);
  const [listed] = Object.values(world.machines).flatMap(
    ({ pacemaker }) => entryOf(pacemaker?.fencer?.devices, id)?.hosts ?? [],
  );
  return listed?.names.includes(plugOf(device, node));
}

function pathsTo(world: World, cluster: Cluster, node: Node, asker: string): FencePath[] {
  const container = node.connection?.container;
  if (container) return [{ device: container.id, isCertain: true }];
  const paths = cluster.resources.flatMap(primitivesOf).flatMap((resource): FencePath[] => {
    if (!resource.isFenceDevice || resource.orphan) return [];
    if (parseRole(resource.meta.get('target-role')) === Role.Stopped) return [];
    const parameters = Object.fromEntries(cluster.parameters(resource, null));
    const device = { agent: '', parameters, unfencing: false, verified: false, configured: true, byHand: false };
    const answer = canFence(world, resource.baseId, device, node.name);
    if (answer === false) return [];

    const via = controllerOf(world, asker, resource.agent.type, parameters);
    return [{ device: resource.baseId, isCertain: answer === true, ...(via && { via }) }];
  });
  if (cluster.options.haveWatchdog && paths.length === 0) return [{ device: 'watchdog', isCertain: true }];
  // A cloned device has one primitive for each node.
  return [...new Map(paths.map((path) => [path.device, path])).values()];
}

function remoteState({ unclean, unseen, online, maintenance, standby }: Node): RemoteView['state'] {
  if (unclean && !unseen) return 'unclean';
  if (!online) return 'offline';
  return maintenance ? 'maintenance' : standby ? 'standby' : 'member';
}

/** The fence paths, tickets, constraints and remote nodes of a cluster. `machineOf` maps a node name to its machine, if it has one. */
export function siteViewOf(
  world: World,
  site: string,
  cluster: Cluster,
  machineOf: (node: string) => string | undefined,
): SiteView {
  const nodes = cluster.nodes.flatMap((node) => {
    const machine = machineOf(node.name);
    return machine === undefined ? [] : [{ node, machine }];
  });
  const asker = nodes.find(({ machine }) => entryOf(world.machines, machine)?.pacemaker)?.machine;
  return {
    site,
    fencing: cluster.options.stonithEnabled
      ? Object.fromEntries(nodes.map(({ node, machine }) => [machine, pathsTo(world, cluster, node, asker ?? machine)]))
      : 'off',
    ignoresQuorum: cluster.options.noQuorumPolicy === 'ignore',
    tickets: [...cluster.tickets.values()].map(({ id, granted, standby }) => ({
      name: id,
      isGranted: granted && !standby,
    })),
    constraints: constraintsOf(cluster, machineOf),
    remotes: nodes
      .filter(({ node }) => isRemote(node))
      .map(({ node, machine }) => ({
        machine,
        kind: node.kind === 'guest' ? 'guest' : 'remote',
        host: machineOf(node.connection?.status.activeOn[0]?.name ?? '') ?? null,
        state: remoteState(node),
      })),
  };
}
