/** Creates the action orderings for configured constraints. */

import type { Colocation, Ordering, PairOrdering } from '../model/constraints';
import type { Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import type { Task } from '../model/task';
import type { Action } from './action';
import { type Draft, step } from './draft';
import { observedImplications } from './ordering-effects';

/** A pseudo-action that is runnable once `count` of its inputs are runnable. */
export interface Threshold {
  readonly milestone: Action;
  readonly count: number;
}

function thresholdName(ordering: Ordering): Task | null {
  if (ordering.form === 'any-of') return `one-or-more:${ordering.set}`;
  return ordering.minimum > 0 && ordering.direction !== 'reverse' ? `clone-one-or-more:${ordering.source}` : null;
}

export function addThresholds(draft: Draft): void {
  for (const ordering of draft.cluster.constraints.orderings) {
    const name = thresholdName(ordering);
    if (name) draft.event(null, name, null, true);
  }
}

export function orderConstraints(draft: Draft): Threshold[] {
  const thresholds: Threshold[] = [];
  // Of several constraints between the same two steps only the first counts, even if a later one is stronger.
  const seen = new Set<string>();
  const isNew = ({ first, next }: PairOrdering): boolean =>
    seen.size < seen.add(`${first.resource.id} ${first.task} ${next.resource.id} ${next.task}`).size;
  for (const ordering of draft.cluster.constraints.orderings) {
    const options = { source: ordering.source };
    const name = thresholdName(ordering);
    const milestone = name && draft.find(null, name);
    const isPair = ordering.form === 'pair';
    if (!milestone) {
      if (isPair && (draft.resolve(ordering.next).length === 0 || isNew(ordering)))
        draft.order(
          ordering.first,
          ordering.next,
          observedImplications(ordering, ordering.first, ordering.next),
          options,
        );
      continue;
    }
    const firsts = isPair
      ? ordering.first.resource.children.map((each) => step(each, ordering.first.task))
      : ordering.first;
    for (const first of firsts) draft.order(first, milestone, ['closes'], options);
    // The milestone stands for any one of the first actions.
    const [anyFirst] = isPair ? [ordering.first] : ordering.first;
    for (const next of isPair ? [ordering.next] : ordering.next) {
      const implies = anyFirst ? observedImplications(ordering, anyFirst, next) : [];
      draft.order(milestone, next, [...implies, 'gates'], options);
    }
    thresholds.push({ milestone, count: isPair ? ordering.minimum : 1 });
  }
  for (const colocation of draft.cluster.constraints.colocations)
    if (colocation.score <= -INFINITY) orderAntiColocation(draft, colocation);
  return thresholds;
}

/** The operations by which a resource leaves a role, and those by which it enters it. */
function roleTransitions(role: Role): { readonly out: readonly Task[]; readonly into: readonly Task[] } {
  if (role === Role.Promoted) return { out: ['demote'], into: ['promote'] };
  return role === Role.Unpromoted
    ? { out: ['stop', 'promote'], into: ['start', 'demote'] }
    : { out: ['stop'], into: ['start'] };
}

/** Orders anti-colocated resources so that one leaves a node before the other arrives. */
function orderAntiColocation(
  draft: Draft,
  { source, dependent, dependentRole, primary, primaryRole }: Colocation,
): void {
  const makeWay = (leaving: Resource, from: Role, coming: Resource, to: Role) => {
    for (const out of roleTransitions(from).out)
      for (const into of roleTransitions(to).into)
        draft.order(step(leaving, out), step(coming, into), ['insists'], { source, sameNode: true });
  };
  makeWay(dependent, dependentRole, primary, primaryRole);
  makeWay(primary, primaryRole, dependent, dependentRole);
}
