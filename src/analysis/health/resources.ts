import type { Cluster as Model } from '../../pacemaker/scheduler/model/cluster';
import type { Clone, Node, Primitive, Resource } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import { cloneOf, currentRole, primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { childNamed } from '../../xml/walk';
import { MANUAL_CONSTRAINT } from '../causes/catalog';
import { shortName } from '../facts/clusters';
import { lineage } from '../facts/model';
import { companionsOf, predecessorsOf } from '../facts/relations';
import { defaultPortOf } from '../judge/listeners';
import { addressesOf, configurationOf } from '../judge/services';
import { allowedNodes, bansOn } from '../review/cib/allowed-nodes';
import type { Issue, Requirement } from './state';

const issue = (kind: Issue['kind'], { baseId }: Resource, node?: Node | null): Issue => ({
  kind,
  subject: baseId,
  ...(node && { node: shortName(node.name) }),
});

/** Every instance that is wanted runs, managed and without a failure. `others` are the other sites. */
export function* resourceRequirements(model: Model, others: readonly Model[]): Iterable<Requirement> {
  // A resource may be kept disabled, unless clients or fencing miss it.
  const { services } = configurationOf(childNamed(model.cib, 'configuration') ?? model.cib);
  const spare = services.filter((each) => each.isDisabled && addressesOf(each).length === 0 && !defaultPortOf(each));
  // A node that the constraints rule out, such as one that only votes, need not even have the software.
  const isRuledOut = ({ top }: Resource, node: Node | null) =>
    node !== null && !allowedNodes({ cluster: model }, top).includes(node);
  for (const { resource, node } of model.failures)
    yield [false, issue(resource.status.failed ? 'failed' : 'failure', resource, node)];
  for (const { resource, node, cause } of model.bans)
    yield [cause === 'ticket' || cause === 'orphan' || isRuledOut(resource, node), issue('barred', resource, node)];
  for (const primitive of model.resources.flatMap(primitivesOf)) {
    const { status, blocked, unmanaged, orphan, top } = primitive;
    if (orphan && status.activeOn.length === 0) continue;
    const hasFailed = model.failures.some(({ resource }) => resource.baseId === primitive.baseId);
    const instances = model.instancesOf(primitive.baseId).flatMap(primitivesOf);
    const active = instances.flatMap((each) => each.status.activeOn.filter(({ online }) => online));
    yield [!status.failed && !blocked && (!hasFailed || active.length > 0), issue('failed', primitive)];
    // Maintenance of the cluster or of a node is an issue of its own.
    const isCovered = blocked || unmanaged === 'maintenance-mode' || unmanaged === 'node-maintenance';
    const isWhole = primitivesOf(top).every((each) => each.unmanaged);
    yield [!unmanaged || isCovered, issue('unmanaged', isWhole ? top : primitive)];
    const limit = standbyLimit(model, others, primitive);
    const clone = cloneOf(primitive);
    if (primitive.targetRole === Role.Stopped)
      yield [
        spare.some(({ id }) => id === top.id),
        issue('disabled', top.targetRole === Role.Stopped ? top : primitive),
      ];
    else if (limit === Role.Stopped) continue;
    else if (clone) yield* cloneRequirements(model, clone, primitive, active, limit);
    else yield [active.length > 0, issue('stopped', primitive)];
  }
  // `pcs resource ban` is meant to be cleared. Other bans are by design, unless they leave nowhere to fail over to.
  for (const top of model.resources.filter((each) => !primitivesOf(each)[0]?.isFenceDevice)) {
    const allowed = allowedNodes({ cluster: model }, top);
    const locations = model.constraints.locations.filter(({ resource }) => resource.top === top);
    for (const node of model.nodes) {
      const isBanned = bansOn(locations, node).some((id) => MANUAL_CONSTRAINT.test(id));
      yield [!isBanned && (allowed.length > 1 || allowed.includes(node)), issue('banned', top, node)];
    }
  }
}

function* cloneRequirements(
  model: Model,
  clone: Clone,
  member: Primitive,
  active: Node[],
  limit?: Role,
): Iterable<Requirement> {
  // By default clone-max counts every node, including those that the constraints rule out by design.
  const hosts = allowedNodes({ cluster: model }, clone);
  const isComplete = active.length >= Math.min(clone.cloneMax, hosts.length * clone.cloneNodeMax);
  const idle = clone.cloneMax >= hosts.length ? hosts.filter((node) => !active.includes(node)) : [null];
  for (const node of idle) yield [isComplete, issue('stopped', member, node)];
  if (!clone.promotable || limit !== undefined) return;
  const promoted = clone.children.filter((each) => currentRole(each) === Role.Promoted);
  yield [promoted.length >= Math.min(clone.promotedMax, active.length), issue('unpromoted', clone)];
}

/** The role in which a primitive rightly waits while another site has the ticket that it needs, also through others. */
function standbyLimit(cluster: Model, others: readonly Model[], primitive: Primitive): Role | undefined {
  const limits = cluster.constraints.tickets.flatMap(({ ticket, resource, role }): Role[] => {
    if (ticket.granted || !others.some(({ tickets }) => tickets.get(ticket.id)?.granted)) return [];
    if (lineage(primitive).includes(resource)) return [role === Role.Promoted ? Role.Unpromoted : Role.Stopped];
    const needed = [...predecessorsOf({ cluster }, primitive), ...companionsOf({ cluster }, primitive)];
    return primitivesOf(resource).some(({ baseId }) => needed.includes(baseId)) ? [Role.Stopped] : [];
  });
  return limits.includes(Role.Stopped) ? Role.Stopped : limits[0];
}
