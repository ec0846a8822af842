/** What the constraints do to a resource, whether they name it, its group, a tag or a set. */
import { findNode } from '../../analysis/facts/clusters';
import { modelOf } from '../../analysis/facts/model';
import { findResources, select } from '../../analysis/facts/primitives';
import { companionsOf, predecessorsOf } from '../../analysis/facts/relations';
import type { Resource } from '../../pacemaker/scheduler/model/resource';
import { addScores, INFINITY } from '../../pacemaker/scheduler/model/score';
import { primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { readStatus } from '../../pacemaker/scheduler/state';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';

const idsOf = (cib: Element, selector: string) => select(cib, selector).map(({ id }) => id);

const holdsAny = (resource: Resource, ids: readonly string[]) =>
  primitivesOf(resource).some(({ baseId }) => ids.includes(baseId));

/** The primitives, and all that they can't run without. */
const withNeeded = (cib: Element, ids: readonly string[]) =>
  ids.flatMap((baseId) => [baseId, ...companionsOf({ cluster: modelOf(cib) }, { baseId })]);

function pairOf(world: World, selectors: readonly [string, string]) {
  const [one, other] = selectors.map((selector) => findResources(world, selector));
  if (!one || !other) return undefined;
  return { cib: one.cluster.cib, one: one.primitives.map(({ id }) => id), other: other.primitives.map(({ id }) => id) };
}

/** Whether a resource can run only where another does. */
export function follows(world: World, dependent: string, needed: string): boolean {
  const pair = pairOf(world, [dependent, needed]);
  return pair?.one.every((id) => withNeeded(pair.cib, [id]).some((each) => pair.other.includes(each))) ?? false;
}

/** Whether a resource starts only after all of another has. The other may be its own group. */
export function waitsFor(world: World, later: string, earlier: string): boolean {
  const pair = pairOf(world, [later, earlier]);
  if (!pair) return false;
  return pair.one.every((baseId) => {
    const before = predecessorsOf({ cluster: modelOf(pair.cib) }, { baseId });
    return pair.other.every((id) => id === baseId || before.has(id));
  });
}

/** Whether two resources can never both run completely on one node. */
export function areApart(world: World, a: string, b: string): boolean {
  const pair = pairOf(world, [a, b]);
  if (!pair) return false;
  const [one, other] = [withNeeded(pair.cib, pair.one), withNeeded(pair.cib, pair.other)];
  const joins = (first: Resource, second: Resource) => holdsAny(first, one) && holdsAny(second, other);
  return modelOf(pair.cib).constraints.colocations.some(
    ({ dependent, primary, score }) => score <= -INFINITY && (joins(dependent, primary) || joins(primary, dependent)),
  );
}

/** The sum of the location constraints' scores for a resource, for what holds it and for its members. */
export function preferenceOf(world: World, machine: string, selector: string): number {
  const { cluster, node } = findNode(world, machine) ?? {};
  if (!cluster) return 0;
  const ids = findResources(world, selector)?.primitives.map(({ id }) => id) ?? [];
  return readStatus(cluster.cib, world.epoch + world.now)
    .constraints.locations.flatMap(({ resource, scores }) => (holdsAny(resource, ids) ? [...scores] : []))
    .reduce((sum, [{ name }, score]) => (name === node?.name ? addScores(sum, score) : sum), 0);
}

/** What happens to a resource in a machine's cluster when that loses a ticket; empty if it doesn't need the ticket. */
export function lossPolicyOf(world: World, machine: string, selector: string, ticket: string): string {
  const cib = findNode(world, machine)?.cluster.cib;
  if (!cib) return '';
  const ids = withNeeded(cib, idsOf(cib, selector));
  const policies = modelOf(cib).constraints.tickets.flatMap((each) =>
    each.ticket.id === ticket && holdsAny(each.resource, ids) ? each.lossPolicy : [],
  );
  // A frozen resource isn't stopped by another constraint.
  return (['fence', 'freeze', 'stop', 'demote'] as const).find((policy) => policies.includes(policy)) ?? '';
}
