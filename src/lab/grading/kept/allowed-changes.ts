/** What the entries of `mayChange` cover. */
import { type Effect, resourceIn } from '../../effects/fact';
import { RELATION } from '../state/resource';
import { isConstraint } from './settings';

const WEIGHT = /^(meta (resource-stickiness|priority|critical)$|utilization )/;

/** A constraint between two resources needs `placement of` both. */
function isAskedPlacement({ subject, key }: Effect, mayChange: readonly string[]): boolean {
  const resources = [resourceIn(subject), ...(RELATION.exec(key)?.slice(2) ?? [])];

  return (isConstraint(key) || WEIGHT.test(key)) && resources.every((id) => mayChange.includes(`placement of ${id}`));
}

export function isAllowed(effect: Effect, mayChange: readonly string[]): boolean {
  const naming = mayChange.filter((text) => `${effect.subject} ${effect.key}`.includes(text));
  // A ban costs a resource a node, so it has to be allowed by name.
  if (effect.key.startsWith('banned from ')) return naming.some((text) => text.includes('banned'));

  return naming.length > 0 || isAskedPlacement(effect, mayChange);
}
