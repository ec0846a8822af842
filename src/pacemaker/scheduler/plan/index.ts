/**
 * The scheduler's third stage: the actions that take the cluster from its current state to the placement. See
 * README.md.
 */

import { GLIB_HASH, hashValues } from '../../hash-order';
import type { Cluster } from '../model/cluster';
import type { Node, Primitive, Resource } from '../model/resource';
import { primitivesOf } from '../model/tree';
import type { Placement } from '../placement/placement';
import { addThresholds, orderConstraints } from './constraints';
import { addDefinitionChanges, dropNeedlessReloads } from './definitions';
import { addDepartures, orderDepartures } from './departures';
import { Draft } from './draft';
import { addHistoryActions, clearObsoleteFailures, orderCleanUps } from './history';
import { solvePlan } from './implications';
import { interleave } from './interleave';
import { addMigration, orderMigrations, settleMigrations } from './migration';
import { addMilestones, phasesOf } from './milestones';
import { addMonitors, orderMonitors } from './monitors';
import { addNotifications } from './notifications';
import { addOversights } from './oversights';
import { deriveProbeOrderings, orderProbesBeforeStart, orderSubstitutes } from './probe-orderings';
import { addProbes } from './probes';
import { findStrandedNodes, findUnreachableNodes, orderRemoteActions } from './remote';
import { addRoleChanges } from './roles';
import { orderStructure } from './structure';
import { addUnfencing, orderUnfencing } from './unfencing';
import { addLoadMilestones, breakLoadLoops, orderLoad } from './utilization';

/** All planned actions, including optional and blocked ones, with their causes. */
export type Plan = Pick<
  Draft,
  'cluster' | 'placement' | 'resources' | 'actions' | 'actionsOf' | 'all' | 'find' | 'target' | 'migrations' | 'unclean'
>;

const OWN_ORDERINGS = [orderUnfencing, orderLoad, orderCleanUps, orderProbesBeforeStart, orderMonitors];

/**
 * Plans the actions for a placement. With `isDaemon`, nodes are processed in hash table order like pacemaker-schedulerd
 * does; the tools sort them by name.
 */
export function plan(cluster: Cluster, placement: Placement, { isDaemon = false } = {}): Plan {
  const draft = new Draft(cluster, placement, isDaemon ? byHash : (nodes) => nodes);
  const primitives: Primitive[] = [];
  for (const resource of cluster.resources) primitives.push(...primitivesOf(resource));

  // The order of these steps determines the action numbers.
  addHistoryActions(draft);
  addThresholds(draft);
  for (const resource of primitives) {
    addUnfencing(draft, resource);
    addLoadMilestones(draft, resource);
  }
  addDefinitionChanges(draft);
  findUnreachableNodes(draft);
  const probeSubstitutes = addProbes(draft);
  clearObsoleteFailures(draft);
  for (const resource of draft.resources) addActions(draft, resource);
  findStrandedNodes(draft);
  const departures = addDepartures(draft);

  const thresholds = orderConstraints(draft);
  for (const resource of cluster.resources) orderStructure(draft, resource);
  for (const resource of primitives) for (const order of OWN_ORDERINGS) order(draft, resource);
  orderSubstitutes(draft, probeSubstitutes);
  orderRemoteActions(draft);
  orderDepartures(draft, departures);
  orderMigrations(draft);
  deriveProbeOrderings(draft, probeSubstitutes);
  interleave(draft);

  solvePlan(draft, thresholds);
  addOversights(draft);
  dropNeedlessReloads(draft);
  settleMigrations(draft);
  breakLoadLoops(draft);
  for (const resource of cluster.all) if (resource.kind === 'clone') addNotifications(draft, resource);
  return draft;
}

function addActions(draft: Draft, resource: Resource): void {
  if (resource.kind === 'primitive') {
    addRoleChanges(draft, resource);
    addMonitors(draft, resource);
    addMigration(draft, resource);
    return;
  }
  const phases = phasesOf(resource);
  const inner = resource.kind === 'bundle' ? resource.clone : null;
  for (const child of resource.children) if (child !== inner) addActions(draft, child);
  addMilestones(draft, resource, phases.slice(0, 2));
  if (inner) addActions(draft, inner);
  addMilestones(draft, resource, phases.slice(2));
}

function byHash(nodes: readonly Node[]): Node[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return hashValues([...byId.values()], ({ id }) => id, GLIB_HASH);
}
