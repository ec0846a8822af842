import type { PublicView } from '../../../engine/view';
import type { ResourceView } from '../../../views/cluster-view';
import type { Partition } from './cluster';

/** Two partitions have quorum, but neither takes anything over until it has fenced the other. */
export const awaitsFencing = ({ health: { violations, issues }, mechanism, services }: PublicView): boolean =>
  violations.length > 0 &&
  violations.every(({ kind }) => kind === 'two-partitions') &&
  issues.every(({ kind }) => kind !== 'fencing-off') &&
  mechanism.shots.every(({ state }) => state !== 'done') &&
  services.every(({ loss }) => !loss);

/** Whether a partition is one side of a split brain. DRBD can have one of its own inside an intact cluster. */
export function isInSplitBrain(view: PublicView, { members }: Partition): boolean {
  if (awaitsFencing(view)) return false;
  return view.health.violations.some(
    ({ kind, isSplitBrain, machines }) =>
      isSplitBrain && kind !== 'diverged' && members.some(({ name }) => machines.includes(name)),
  );
}

/** Whether a resource, or a member of it, is active on several nodes although it may run on only one. */
export function isActiveTwice(view: PublicView, { id, parts, places }: ResourceView): boolean {
  const names = [id, ...parts].map((name) => name.replace(/@.*/, ''));
  return view.health.violations.some(
    ({ kind, what, machines }) =>
      kind === 'active-twice' && names.includes(what) && places.some(({ machine }) => machines.includes(machine)),
  );
}

/** Whether a clone is promoted on several nodes, and on more than it may be. */
export const isPromotedTwice = ({ places, promotedMax = Infinity }: ResourceView): boolean =>
  places.filter(({ state }) => state === 'promoted').length > Math.max(1, promotedMax);
