/** Live migration: its actions, their orderings, and the fallback to a stop and a start. */

import type { Node, Primitive } from '../model/resource';
import type { Task } from '../model/task';
import { currentNodeOf } from '../model/tree';
import { type Action, type Cause, dropInputs } from './action';
import { type Draft, step } from './draft';
import { isPartOf } from './phases';
import { Fact, type Rule } from './solver';

/** Whether a resource allows migration, is managed and healthy, and is not active on an unclean node. */
export function isMovable(draft: Draft, { allowMigrate, unmanaged, status }: Primitive): boolean {
  if (!allowMigrate || unmanaged || status.failed || status.startPending || status.migrationFailed) return false;
  return status.danglingOn.length === 0 && !status.activeOn.some((node) => draft.unclean.has(node));
}

export function canMigrate(draft: Draft, resource: Primitive, target: Node): boolean {
  if (!isMovable(draft, resource)) return false;
  const { activeOn, partialMigration } = resource.status;
  if (partialMigration) return partialMigration.target === target && activeOn.length === 2;
  return activeOn.length === 1 && activeOn[0] !== target;
}

export function addMigration(draft: Draft, resource: Primitive): void {
  const source = currentNodeOf(resource);
  const target = draft.target(resource).node;
  if (!source || !target || !canMigrate(draft, resource, target)) return;
  const stop = draft.operation(resource, 'stop', source, null);
  const start = draft.operation(resource, 'start', target, null);
  const tasks: Task[] = resource.status.partialMigration ? ['migrate_from'] : ['migrate_to', 'migrate_from'];
  const steps = tasks.map((task) => {
    const action = draft.operation(resource, task, task === 'migrate_to' ? source : target, { kind: 'placement' });
    // Record migrate_to as pending, so that the scheduler knows of it if the transition is aborted partway.
    const isSet = draft.cluster.operation(resource, task, 0, source).meta.has('record-pending');
    const pending: Record<string, string> =
      task === 'migrate_to' && !resource.remoteNode && !isSet ? { record_pending: 'true' } : {};
    action.meta = { migrate_source: source.name, migrate_target: target.name, ...pending };
    return action;
  });
  draft.migrations.set(resource, { steps, stop, start, ruledOut: new Fact() });
}

/** The pairs of ordered tasks for which a migration inherits the ordering of the resource's start or stop. */
const ANALOGIES = new Set<`${Task} ${Task}`>(['start start', 'promote start', 'stop stop', 'demote stop']);

export function orderMigrations(draft: Draft): void {
  if (draft.migrations.size === 0) return;
  for (const { first, next } of draft.declarations.slice()) {
    const migration = next.resource && draft.migrations.get(next.resource);
    if (!migration || !first.resource || !ANALOGIES.has(`${first.task} ${next.task}`)) continue;
    if (isPartOf(next.resource, first.resource)) continue;
    const departure = migration.steps[0] as Action;
    if (departure.task === 'migrate_from' && next.task === 'start') continue;
    draft.order(step(first.resource, first.task), departure);
    if (first.task === 'start')
      for (const arrival of draft.all(first.resource, 'migrate_from')) draft.link(arrival, departure);
  }
  for (const [resource, { steps, stop, start }] of draft.migrations) {
    for (const probe of draft.all(resource, 'probe')) draft.link(probe, steps[0] as Action);
    const arrival = steps.at(-1) as Action;
    draft.link(steps[0] as Action, arrival);
    draft.link(arrival, stop);
    draft.link(arrival, start);
  }
}

/** Rules that cancel a whole migration if any of its actions is blocked. */
export function migrationRules(draft: Draft): Rule<Cause>[] {
  return [...draft.migrations.values()].flatMap(({ steps, stop, start, ruledOut }) => [
    ...[...steps, stop, start].map((other) => ({
      when: [other.blocked],
      conclude: ruledOut,
      cause: { kind: 'blocked', other, source: null } as const,
    })),
    ...steps.map(({ blocked }) => ({
      when: [ruledOut],
      conclude: blocked,
      cause: { kind: 'no-migration', other: stop, source: null } as const,
    })),
  ]);
}

/**
 * Finalizes the migrations that go ahead. The start on the target becomes a pseudo-action, and obsolete orderings are
 * removed.
 */
export function settleMigrations(draft: Draft): void {
  for (const { start, ruledOut } of draft.migrations.values()) start.pseudo = !ruledOut.holds;
  // Drop optional orderings after a migrating resource's stop, since the resource never goes down.
  const stops = new Set([...draft.migrations.values()].flatMap(({ stop, ruledOut }) => (ruledOut.holds ? [] : stop)));
  for (const action of stops.size > 0 ? draft.actions : [])
    if (action.resource && !(action.resource as Primitive).remoteNode)
      dropInputs(action, ({ first, implies, sameNode }) => stops.has(first) && implies.length === 0 && !sameNode);
  // A migration waits for another resource's migrate_from, not for its later start or stop.
  for (const { steps } of draft.migrations.values())
    dropInputs(steps[0] as Action, ({ first }) => {
      const other = first.resource && draft.migrations.get(first.resource);
      return !!other && !other.ruledOut.holds && (first === other.start || first === other.stop);
    });
}
