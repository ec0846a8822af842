/** Questions about a resource that are answered by its parts or by what it is part of. */

import type { Clone, Node, Primitive, Resource, Status } from './resource';
import { Role } from './role';

export function primitivesOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'primitive') return [resource];
  if (resource.kind === 'group') return resource.children;
  const primitives: Primitive[] = [];
  for (const child of resource.children)
    if (child.kind === 'primitive') primitives.push(child);
    else primitives.push(...primitivesOf(child));
  return primitives;
}

/** The nodes on which any part of it is active. A bundle is where its containers are. */
export function activeNodes(resource: Resource): readonly Node[] {
  if (resource.kind === 'primitive') return resource.status.activeOn;
  const parts = resource.kind === 'bundle' ? resource.replicas.map((replica) => replica.container) : resource.children;
  const nodes: Node[] = [];
  for (const part of parts) for (const node of activeNodes(part)) if (!nodes.includes(node)) nodes.push(node);
  return nodes;
}

/** The highest role of any part. */
export function currentRole(resource: Resource): Role {
  if (resource.kind === 'primitive') return resource.status.role;
  let highest: Role = Role.Unknown;
  for (const child of resource.children) highest = Math.max(highest, currentRole(child)) as Role;
  return highest;
}

/** The clone that it is or is part of, a bundle's implicit one included. */
export function cloneOf(resource: Resource): Clone | null {
  for (let each: Resource | null = resource; each; each = each.parent) if (each.kind === 'clone') return each;
  return null;
}

export function isPromotable(resource: Resource): boolean {
  return cloneOf(resource)?.promotable === true;
}

/** Active on a node that is up or may be. What was left unmanaged on a node that has shut down counts too. */
const isRunning = ({ status, unmanaged }: Primitive): boolean =>
  status.activeOn.some(({ online, unclean }) => online || unclean !== null || unmanaged !== null);

export function isActive(resource: Resource): boolean {
  return primitivesOf(resource).some(isRunning);
}

export function isFullyActive(resource: Resource): boolean {
  const primitives = primitivesOf(resource);
  return primitives.length > 0 && primitives.every(isRunning);
}

/** Reached through a connection resource: a remote node or a guest. */
export const isRemote = ({ kind }: Node): boolean => kind === 'remote' || kind === 'guest';

/** The name in histories and fail counts. Only the instances of a unique clone have their number in it. */
export const recordedName = ({ unique, id, baseId }: Resource): string => (unique ? id : baseId);

/** The id that an instance's history has, where that is not the instance's own. */
export function historyAlias(resource: Resource | null): string | undefined {
  if (resource?.kind !== 'primitive' || resource.instance === null) return undefined;
  let alias: string | undefined;
  for (const { id, role, entries } of resource.status.histories) {
    if (entries.length === 0) continue;
    if (id !== resource.id) alias = id;
    // Another instance's number is taken over only together with its activity.
    if (role <= Role.Stopped && alias?.includes(':')) alias = undefined;
  }
  return alias;
}

/** What is said against one instance of an anonymous clone is said against all. */
export const answerableFor = (resource: Resource): Resource =>
  resource.unique ? resource : (cloneOf(resource) ?? resource);

/** The node that a resource counts as being on: where a migration began, or else a sound one if there is any. */
export function homeOf({ status }: Primitive): Node | null {
  const { activeOn, partialMigration } = status;
  return partialMigration?.source ?? activeOn.find((node) => node.online && !node.unclean) ?? activeOn[0] ?? null;
}

/** It has failed, and a demotion is not enough to deal with that. */
export const needsRecovery = ({ status }: Primitive): boolean =>
  status.failed && (status.mustStop || !status.histories.some(({ failure }) => failure?.onFail === 'demote'));

/** In a group, a failed start or stop of one member leaves the others that were only started out of the unpromoted ones. */
export function announcedRole({ status, parent }: Primitive): Role {
  const hasStumbled = ({ histories }: Status) => histories.some(({ failure }) => failure?.entry.intervalMs === 0);
  const isPassedOver =
    status.role === Role.Unpromoted &&
    parent?.kind === 'group' &&
    !hasStumbled(status) &&
    parent.children.some((member) => hasStumbled(member.status));
  return isPassedOver ? Role.Started : status.role;
}

/** Where status displays find a group or clone. They overlook what is unmanaged on a node that is down. */
export const listedNodes = (resource: Resource): Node[] =>
  primitivesOf(resource).flatMap(({ status, unmanaged }) =>
    status.activeOn.filter(({ online }) => online || !unmanaged || resource.kind === 'primitive'),
  );
