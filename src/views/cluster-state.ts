import { clusterOn } from '../corosync/identity';
import { configuredVotes } from '../corosync/quorum-options';
import { entryOf } from '../kernel/records';
import { hasController, hasJoined } from '../pacemaker/cib/node-state';
import { isTrue } from '../pacemaker/scheduler/values/interval';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { Element } from '../world/xml';
import type { ClusterView, MachineState } from './cluster-view';

/** The cluster as one machine's daemons see it; null while corosync isn't running. */
export function clusterViewOf(world: World, machine: Machine): ClusterView | null {
  const { corosync } = machine;
  if (!corosync) return null;
  const { totem, quorum, settings } = corosync;
  const droppedVotes = configuredVotes(settings.quorum, settings.nodes) - quorum.expectedVotes;
  const site = clusterOn(machine.name, corosync);
  return {
    nodeId: corosync.nodeId,
    nodeName: nodeName(corosync, corosync.nodeId),
    site,
    ringId: `${totem.ring.representative}.${totem.ring.sequence.toString(16)}`,
    members: totem.members.map((id) => machineOfNode(world, site, id)?.name ?? nodeName(corosync, id)),
    quorate: quorum.quorate,
    votes: quorum.totalVotes,
    expectedVotes: quorum.expectedVotes,
    quorum: quorum.needed,
    ...(quorum.device && { deviceVotes: quorum.device.alive && quorum.device.votesCast ? quorum.device.votes : 0 }),
    ...(quorum.device && { expectedDeviceVotes: quorum.device.votes }),
    ...(settings.quorum.lastManStanding && droppedVotes > 0 && { droppedVotes }),
    ...(quorum.waiting && !quorum.quorate && { waitsForAll: true }),
    dc: machine.pacemaker?.controller.dc ?? null,
    pacemaker: machine.pacemaker !== null,
    ...(machine.pacemaker?.phase === 'stopping' && { isLeaving: true }),
  };
}

/** The displayed state of a machine whose corosync is running. */
export function nodeState(machine: Machine, cluster: ClusterView): MachineState {
  const { corosync, pacemaker } = machine;
  const cib = pacemaker?.cib;
  if (corosync?.phase !== 'running' || !cib) return 'joining';
  const status = child(child(cib, 'status'), 'node_state', 'uname', cluster.nodeName);
  if (!hasJoined(status)) return 'joining';
  if (nodeAttribute(cib, cluster.nodeName, 'maintenance') === 'true') return 'maintenance';
  if (nodeAttribute(cib, cluster.nodeName, 'standby') === 'on') return 'standby';
  return 'member';
}

/** Whether its cluster has lost this machine, or has never seen it, and hasn't yet succeeded in fencing it. */
export function isUnclean(world: World, { hostname, power, pacemaker: own }: Machine): boolean {
  const names = own ? [own.nodeName] : [hostname, hostname.replace(/\..*/, '')];
  const observers = Object.values(world.machines).flatMap(({ power, pacemaker }) => {
    if (power !== 'running' || !pacemaker?.cib) return [];
    const { cib, controller, fencing } = pacemaker;
    const state = names.map((name) => child(child(cib, 'status'), 'node_state', 'uname', name)).find(Boolean);
    const last = fencing.findLast(({ target, action }) => action !== 'on' && names.includes(target));
    const isConfigured = names.some((name) => nodeOf(cib, name));
    const isUnseen = isConfigured && controller.dc !== null && state?.attributes.in_ccm === undefined;
    return state || last || isUnseen ? { cib, state, last, isUnseen, isQuorate: controller.quorate } : [];
  });
  const quorate = observers.filter(({ isQuorate }) => isQuorate);
  // A partition without quorum asks for no fencing. Its opinion counts only where there is no other.
  if (quorate.length === 0 && (power !== 'running' || !own))
    return observers.some(
      ({ cib, state, isUnseen }) =>
        isEnabled(cib, 'stonith-enabled') &&
        (isUnseen
          ? isEnabled(cib, 'startup-fencing')
          : !hasController(state) && state?.attributes.expected === 'member'),
    );
  return quorate.some(
    ({ state, last }) =>
      last && last.state !== 'success' && !hasController(state) && state?.attributes.expected !== 'down',
  );
}

/** For the cluster properties that are true by default. */
function isEnabled(cib: Element, property: string): boolean {
  const sets = child(child(cib, 'configuration'), 'crm_config')?.children ?? [];
  const option = sets.map((set) => child(set, 'nvpair', 'name', property)).find(Boolean);
  return isTrue(option?.attributes.value ?? 'true');
}

function nodeName(corosync: CorosyncState, id: number): string {
  const node = corosync.settings.nodes.find(({ nodeId }) => nodeId === id);
  return node?.name ?? String(id);
}

function machineOfNode(world: World, cluster: string, id: number): Machine | undefined {
  return Object.values(world.machines).find(
    ({ name, corosync }) => corosync?.nodeId === id && clusterOn(name, corosync) === cluster,
  );
}

function child(parent: Element | undefined, name: string, attribute?: string, value?: string): Element | undefined {
  return parent?.children.find(
    (element) => element.name === name && (attribute === undefined || entryOf(element.attributes, attribute) === value),
  );
}

const nodeOf = (cib: Element, name: string) =>
  child(child(child(cib, 'configuration'), 'nodes'), 'node', 'uname', name);

/** A permanent node attribute, as `pcs node standby` sets it. */
function nodeAttribute(cib: Element, node: string, name: string): string | undefined {
  for (const set of nodeOf(cib, node)?.children ?? []) {
    const pair = child(set, 'nvpair', 'name', name);
    if (pair) return pair.attributes.value;
  }
  return undefined;
}
