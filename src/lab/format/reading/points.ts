import type { Mistake } from '../../../text/mistake';
import { type Features, FIRST_FORMAT } from '../features';
import { FIELDS } from '../mistakes';
import type { GoalFile } from '../schema';
import type { Path } from './source';

/** The mistakes in a goal's `part`, `repair` and `minimumLoss`, with their places in the goal. */
export function pointsMistakes(goal: GoalFile, features: Features, isGradedOnce: boolean): [Path, Mistake][] {
  const { checks = [] } = goal;
  const parts = checks.flatMap(({ part }, at) => (part ? [['checks', at, 'part']] : []));
  const fields = (['repair', 'minimumLoss'] as const).flatMap((name) => (goal[name] ? [[name]] : []));

  const [place] = [...fields, ...parts];
  if (!place) return [];

  const field = String(place.at(-1));
  if (!features.separatePoints) return [[place, FIELDS.needsFormat(field, FIRST_FORMAT.separatePoints)]];
  if (!isGradedOnce) return [[place, FIELDS.needsRestart(field)]];

  if (parts.length === 0) return [];
  if (goal.partial) return [[['partial'], FIELDS.oneOf(['partial', 'part'])]];
  return parts.length === checks.length && !goal.succeeds ? [[['checks'], FIELDS.noMainPart()]] : [];
}
