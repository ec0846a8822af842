import type { Mistake } from '../../../text/mistake';
import { FIELDS } from '../mistakes';
import type { GoalFile } from '../schema';
import type { Path } from './source';

/** The mistakes in a goal's `part`, `repair` and `minimumLoss`, with their places in the goal. */
export function pointsMistakes(goal: GoalFile, isGradedOnce: boolean): [Path, Mistake][] {
  const { checks = [] } = goal;
  const parts = checks.flatMap(({ part }, at) => (part ? [['checks', at, 'part']] : []));
  const fields = (['repair', 'minimumLoss'] as const).flatMap((name) => (goal[name] ? [[name]] : []));

  const [place] = [...fields, ...parts];
  if (!place) return [];

  if (!isGradedOnce) return [[place, FIELDS.needsRestart(String(place.at(-1)))]];

  if (parts.length === 0) return [];
  if (goal.partial) return [[['partial'], FIELDS.oneOf(['partial', 'part'])]];
  return parts.length === checks.length && !goal.succeeds ? [[['checks'], FIELDS.noMainPart()]] : [];
}
