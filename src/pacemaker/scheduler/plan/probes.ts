/** Probes find out the state of a resource on a node that has no history of it. */

import type { Location } from '../model/constraints';
import { Exit } from '../model/history';
import type { Clone, Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { activeNodes, cloneOf, primitivesOf } from '../model/tree';
import { parseBoolean } from '../values/interval';
import type { Draft, End } from './draft';
import { step } from './draft';
import { condemn } from './fencing';
import { outermost } from './phases';
import { awaitUnfencing } from './unfencing';

const EXPECT_STOPPED = { op_target_rc: String(Exit.NotRunning) };
const EXPECT_PROMOTED = { op_target_rc: String(Exit.Promoted) };
const UNKNOWN = { kind: 'state-unknown' } as const;

/** Gives the orderings that stand in for probes which a guest node cannot run now. */
export function addProbes(draft: Draft): (readonly [End, End])[] {
  const { cluster, placement } = draft;
  const isDiscoverable = discovery(cluster.constraints.locations);
  const substitutes: (readonly [End, End])[] = [];
  for (const node of cluster.nodes) {
    if (!placement.isOnline(node)) {
      if (node.kind === 'remote' && node.connection?.status.failed && !node.fenced && !draft.unclean.has(node))
        condemn(draft, node, { kind: 'no-connection' });
      continue;
    }
    if (draft.unclean.has(node) && node.kind !== 'guest') continue;
    if (!node.probesEnabled) continue;
    if (parseBoolean(node.attributes.get('probe_complete')) === false) {
      const again = draft.event(null, `probe_again-${node.name}`, node, false);
      again.operation = 'probe_again';
      again.meta = { op_no_wait: 'true' };
      again.required.assert(UNKNOWN);
      continue;
    }
    if (!cluster.options.enableStartupProbes) continue;
    const consider = (resource: Primitive): void => {
      if (!needsProbe(draft, resource, node) || !isDiscoverable(resource, node)) return;
      const instead = node.kind === 'guest' ? substituteOnGuest(draft, node) : undefined;
      if (instead === undefined) probe(draft, resource, node);
      else if (instead) substitutes.push([instead, step(outermost(resource), 'start')]);
    };
    for (const resource of draft.resources) visit(draft, resource, node, consider);
  }
  return substitutes;
}

function visit(draft: Draft, resource: Resource, node: Node, consider: (resource: Primitive) => void): void {
  if (resource.kind === 'primitive') consider(resource);
  else if (resource.kind === 'bundle') {
    for (const { ip, container, connection, instance } of resource.replicas)
      for (const part of [ip, connection?.remoteNode === node ? instance : null, container, connection])
        if (part) consider(part);
  } else if (resource.kind === 'clone' && !resource.unique) {
    // Most clones are known on most nodes.
    if (isKnownOn(resource, node)) return;
    const instance = representative(draft, resource, node);
    if (instance) visit(draft, instance, node, consider);
  } else for (const child of resource.children) visit(draft, child, node, consider);
}

const isKnownOn = ({ children }: Clone, node: Node): boolean =>
  children.some((each) => each.kind === 'primitive' && each.status.knownOn.has(node));

/** One probe answers for all instances of an anonymous clone. */
function representative(draft: Draft, { children }: Clone, node: Node): Resource | undefined {
  const isOnlyOn = (instance: Resource): boolean => {
    const nodes = primitivesOf(instance).map((part) => draft.target(part).node);
    return nodes.includes(node) && nodes.every((each) => each === node || each === null);
  };
  return (
    children.find((each) => activeNodes(each).includes(node)) ?? children.find((each) => isOnlyOn(each)) ?? children[0]
  );
}

function needsProbe({ cluster }: Draft, resource: Primitive, node: Node): boolean {
  if (resource.status.knownOn.has(node) || resource.orphan || (resource.container && !resource.remoteNode))
    return false;
  if (node.connection) {
    // Only a cluster node can fence or connect to another node, and a guest cannot host guests.
    if (resource.isFenceDevice || resource.remoteNode) return false;
    if (node.kind === 'guest' && resource.contents.some((each) => each.remoteNode)) return false;
    const { parent } = node.connection;
    if (parent?.kind === 'bundle' && cloneOf(resource)?.parent !== parent) return false;
  }
  if (resource.unique) return true;
  return !cluster.instancesOf(resource.baseId).some((each) => (each as Primitive).status.knownOn.has(node));
}

/** Applies `resource-discovery`, which holds for a resource and its parts. */
function discovery(locations: readonly Location[]): (resource: Primitive, node: Node) => boolean {
  const limits = new Map<Resource, Location[]>();
  for (const each of locations)
    if (each.discovery !== 'always') limits.set(each.resource.top, [...(limits.get(each.resource.top) ?? []), each]);
  return (resource, node) => {
    const all = limits.get(resource.top);
    if (!all || cloneOf(resource)?.parent || (resource.parent && resource.remoteNode)) return true;
    const own = all.filter((each) => primitivesOf(each.resource).includes(resource));
    const here = own.filter((each) => each.scores.has(node));
    if (own.some((each) => each.discovery === 'exclusive')) return here.some((each) => each.discovery === 'exclusive');
    return here.length === 0;
  };
}

/**
 * Nothing runs on a guest whose machine is down, or is about to be: what shows or brings that about does for a probe.
 * Null if there is nothing to wait for; undefined if the guest can be probed.
 */
function substituteOnGuest(draft: Draft, guest: Node): End | null | undefined {
  const machine = guest.connection?.container;
  if (!machine) return undefined;
  const { role, activeOn, knownOn, failed } = machine.status;
  const { node } = draft.target(machine);
  if (role <= Role.Stopped) return node && !knownOn.has(node) ? step(machine, 'probe') : null;
  const goesDown = guest.needsReset || guest.unclean || failed || !node || !activeOn.includes(node);
  return goesDown ? step(machine, 'stop') : undefined;
}

function probe(draft: Draft, resource: Primitive, node: Node): void {
  const action = draft.operation(resource, 'probe', node, UNKNOWN);
  const { activeOn, role } = resource.status;
  if (!activeOn.includes(node)) action.meta = EXPECT_STOPPED;
  else if (role === Role.Promoted) action.meta = EXPECT_PROMOTED;
  awaitUnfencing(draft, resource, action, []);
}
