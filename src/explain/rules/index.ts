import { lookFor } from '../chain/statements';
import { reversed } from '../repair/fact-updates';
import type { Mistake, Rule } from './rule';

export type { Mistake, Rule } from './rule';

/** Undefined if no rule is known. */
export function ruleFor({ world, wanted: [first], failure }: Mistake): Rule | undefined {
  const look = first && lookFor(world, reversed(first));
  return failure?.rule && { text: failure.rule.reason, chapter: 'checklist', look };
}
