/** Helpers that derive a resource's properties from its descendants or ancestors. */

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

/** The nodes on which a resource or any descendant is active. For a bundle, only the containers count. */
export function activeNodes(resource: Resource): readonly Node[] {
  if (resource.kind === 'primitive') return resource.status.activeOn;
  const parts = resource.kind === 'bundle' ? resource.replicas.map((replica) => replica.container) : resource.children;
  const nodes: Node[] = [];
  for (const part of parts) for (const node of activeNodes(part)) if (!nodes.includes(node)) nodes.push(node);
  return nodes;
}

/** The highest current role of a resource or its descendants. */
export function currentRole(resource: Resource): Role {
  if (resource.kind === 'primitive') return resource.status.role;
  let highest: Role = Role.Unknown;
  for (const child of resource.children) highest = Math.max(highest, currentRole(child)) as Role;
  return highest;
}

/** The resource itself if it is a clone, or else its enclosing clone, which may be a bundle's implicit clone. */
export function cloneOf(resource: Resource): Clone | null {
  for (let each: Resource | null = resource; each; each = each.parent) if (each.kind === 'clone') return each;
  return null;
}

export function isPromotable(resource: Resource): boolean {
  return cloneOf(resource)?.promotable === true;
}

/** Whether a primitive is active on an online or unclean node. An unmanaged one also counts on an offline node. */
const isRunning = ({ status, unmanaged }: Primitive): boolean =>
  status.activeOn.some(({ online, unclean }) => online || unclean !== null || unmanaged !== null);

export function isActive(resource: Resource): boolean {
  return primitivesOf(resource).some(isRunning);
}

export function isFullyActive(resource: Resource): boolean {
  const primitives = primitivesOf(resource);
  return primitives.length > 0 && primitives.every(isRunning);
}

/** Whether a node is a remote or guest node. */
export const isRemote = ({ kind }: Node): boolean => kind === 'remote' || kind === 'guest';

/** The resource's name in histories and fail counts. Only instances of a unique clone keep their number. */
export const recordedName = ({ unique, id, baseId }: Resource): string => (unique ? id : baseId);

/** The id under which a clone instance's history is recorded, if it differs from the instance's own id. */
export function historyAlias(resource: Resource | null): string | undefined {
  if (resource?.kind !== 'primitive' || resource.instance === null) return undefined;
  let alias: string | undefined;
  for (const { id, role, entries } of resource.status.histories) {
    if (entries.length === 0) continue;
    if (id !== resource.id) alias = id;
    // An alias with another instance's number applies only while the resource is active under that id.
    if (role <= Role.Stopped && alias?.includes(':')) alias = undefined;
  }
  return alias;
}

/** The resource to which a ban applies. Banning one instance of an anonymous clone bans the whole clone. */
export const banTargetOf = (resource: Resource): Resource =>
  resource.unique ? resource : (cloneOf(resource) ?? resource);

/**
 * A primitive's current node: the source of a partial migration, or else an active node, preferably online and clean.
 */
export function currentNodeOf({ status }: Primitive): Node | null {
  const { activeOn, partialMigration } = status;
  return partialMigration?.source ?? activeOn.find((node) => node.online && !node.unclean) ?? activeOn[0] ?? null;
}

/** Whether a primitive has failed and needs more than a demotion to recover. */
export const needsRecovery = ({ status }: Primitive): boolean =>
  status.failed && (status.mustStop || !status.histories.some(({ failure }) => failure?.onFail === 'demote'));

/**
 * A primitive's current role as the summary and notifications report it. If a group member's non-recurring operation
 * failed, its unpromoted siblings count as Started.
 */
export function reportedRole({ status, parent }: Primitive): Role {
  const hasFailedOnce = ({ histories }: Status) => histories.some(({ failure }) => failure?.entry.intervalMs === 0);
  const countsAsStarted =
    status.role === Role.Unpromoted &&
    parent?.kind === 'group' &&
    !hasFailedOnce(status) &&
    parent.children.some((member) => hasFailedOnce(member.status));
  return countsAsStarted ? Role.Started : status.role;
}

/**
 * The nodes on which status displays list a resource. For a collective, they omit offline nodes that have only
 * unmanaged members.
 */
export const listedNodes = (resource: Resource): Node[] =>
  primitivesOf(resource).flatMap(({ status, unmanaged }) =>
    status.activeOn.filter(({ online }) => online || !unmanaged || resource.kind === 'primitive'),
  );
