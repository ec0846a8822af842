/** The configurations that the judge goes by. They are remembered, because an outage goes on while no Pacemaker runs. */
import { COROSYNC_CONF } from '../../corosync/config';
import { clusterOn } from '../../corosync/identity';
import { exists } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { childNamed } from '../../xml/walk';
import { type Configuration, configurationOf } from './services';
import { VRRP, virtualRoutersOf } from './virtual-routers';

export interface KnownCluster {
  readonly name: string;
  readonly configuration: Configuration;
}

const isNewer = ({ attributes: a }: Element, { attributes: b }: Element) =>
  (Number(a.admin_epoch) - Number(b.admin_epoch) || Number(a.epoch) - Number(b.epoch)) > 0;

/** Machines that are, or are set up to be, nodes of some cluster. */
export const nodesIn = (world: World): Machine[] =>
  Object.values(world.machines).filter((machine) => machine.pacemaker || exists(machine, COROSYNC_CONF));

/** The machines that serve, and so are no clients. */
export const serversIn = (world: World): Machine[] => [
  ...new Set([...nodesIn(world), ...Object.values(world.machines).filter(({ packages }) => packages.keepalived)]),
];

/** Each cluster with its newest configuration. A node that has just started may still have an old one. */
export function nextClusters(world: World, nodes: readonly Machine[], before: readonly KnownCluster[]): KnownCluster[] {
  const newest = new Map<string, Element>();
  for (const { name, corosync, pacemaker } of Object.values(world.machines)) {
    if (!corosync || !pacemaker?.cib) continue;
    const other = newest.get(clusterOn(name, corosync));
    if (!other || isNewer(pacemaker.cib, other)) newest.set(clusterOn(name, corosync), pacemaker.cib);
  }
  const running = [...newest].flatMap(([name, cib]) => {
    const configuration = childNamed(cib, 'configuration');
    return configuration ? { name, configuration: configurationOf(configuration) } : [];
  });
  const routers =
    running.length === 0 && virtualRoutersOf(nodes, before.find(({ name }) => name === VRRP)?.configuration);
  if (routers) return [{ name: VRRP, configuration: routers }];
  const isStopped = ({ name }: KnownCluster) => (name === VRRP ? running.length === 0 : !newest.has(name));
  // A cluster was destroyed, not stopped, if every node that is left runs another one.
  const mayBeStopped = nodes.some(({ pacemaker }) => !pacemaker?.cib);
  return [...running, ...(mayBeStopped ? before.filter(isStopped) : [])].sort((a, b) => (a.name < b.name ? -1 : 1));
}
