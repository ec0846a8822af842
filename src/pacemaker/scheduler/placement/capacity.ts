/** Utilization: finds the nodes with enough capacity for a resource and the resources colocated with it. */

import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';

import type { Board } from './board';
import type { Link } from './links';
import { byFreeCapacity, inHashOrder } from './node-choice';
import { source } from './terms';

type Load = ReadonlyMap<string, number>;

function isBinding(board: Board, link: Link): boolean {
  const fits = (role: Role, resource: Resource) => role === Role.Unknown || role === board.roleOf(resource);
  return (
    link.score >= INFINITY &&
    !board.isSettled(link.dependent) &&
    fits(link.dependentRole, link.dependent) &&
    fits(link.primaryRole, link.primary)
  );
}

/**
 * The children that count towards a resource's utilization: a colocated group's members, or one instance of a clone or
 * bundle.
 */
function countedChildren(board: Board, resource: Resource): readonly Resource[] {
  if (resource.kind === 'group') return resource.colocated ? resource.children : resource.children.slice(0, 1);
  if (resource.kind === 'bundle') return resource.replicas.slice(0, 1).map(({ container }) => container);
  const instance = resource.kind === 'clone' && resource.children.find((each) => !board.isSettled(each));
  return instance ? [instance] : [];
}

const isReplicated = ({ kind }: Resource): boolean => kind === 'clone' || kind === 'bundle';

/**
 * All resources tied to a primitive by mandatory colocations. Colocation with the same clone does not tie two resources
 * together.
 */
function colocatedResources(board: Board, primitive: Primitive): Set<Resource> {
  const found = new Set<Resource>([primitive]);
  for (const resource of found) {
    for (const part of countedChildren(board, resource)) found.add(part);
    for (const link of board.links.primaries.of(resource))
      if (isBinding(board, link) && !isReplicated(link.primary)) found.add(link.primary);
    if (!isReplicated(resource))
      for (const link of board.links.dependents.of(resource)) if (isBinding(board, link)) found.add(link.dependent);
  }
  return found;
}

function loadOf(board: Board, resources: Iterable<Resource>): Load {
  const load = new Map<string, number>();
  for (const resource of resources) {
    if (resource.kind !== 'primitive' || board.isSettled(resource)) continue;
    for (const [name, amount] of resource.utilization) load.set(name, (load.get(name) ?? 0) + amount);
  }
  return load;
}

function hasRoom(board: Board, node: Node, load: Load): boolean {
  const free = board.freeCapacity(node);
  for (const [name, amount] of load) if (amount > (free.get(name) ?? 0)) return false;
  return true;
}

/**
 * Bans the nodes that lack capacity for a primitive and its colocated resources. If no node fits them all, bans only
 * those that cannot fit the primitive, and returns the node with the most free capacity.
 */
export function fitToCapacity(board: Board, primitive: Primitive): Node | null {
  if (board.cluster.options.placementStrategy === 'default') return null;
  const sheet = board.sheet(primitive);
  const open = sheet.candidates.filter((node) => board.isOpen(sheet, node));
  const whole = loadOf(board, colocatedResources(board, primitive));
  const allFit = open.some((node) => hasRoom(board, node, whole));
  const load = allFit ? whole : primitive.utilization;
  board.write(
    primitive,
    sheet.ban(source('utilization'), (node) => board.isOpen(sheet, node) && !hasRoom(board, node, load)),
  );
  if (allFit || open.length === 0) return null;
  const compare = byFreeCapacity(board);
  return inHashOrder(sheet.candidates)
    .reverse()
    .filter((node) => open.includes(node))
    .reduce((roomiest, node) => (compare(node, roomiest) < 0 ? node : roomiest));
}
