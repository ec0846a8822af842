/** What an author might take for proved, although it isn't. */
import type { Translated } from '../../text/translated';
import { chosenRows } from './edit';
import { HEADLINES, WARNINGS } from './messages';
import type { Comparison, Row, Scenario } from './model';

export const isStillDown = (rows: readonly Row[]): boolean =>
  rows.some(({ id, repaired }) => id === 'at-rest' && !repaired.isGood);

function warningsOfRow({ name, group, fault, check, demands, warnings = [] }: Row): Translated[] {
  if (group === 'worse') return [HEADLINES.worse(name)];
  if ((fault ?? check) && demands.length === 0) return [WARNINGS.untested(name)];

  const literal = demands.filter(({ isLiteral }) => isLiteral).map(({ text }) => WARNINGS.literal(text));
  return [...warnings.map(WARNINGS.weakness), ...literal];
}

export function warningsOf(scenario: Scenario, { rows, differs }: Comparison): Translated[] {
  const isHarmless = scenario.damage.trim() !== '' && differs === 'in-settings';

  return [
    ...(isStillDown(rows) ? [HEADLINES.stillDown] : []),
    ...(Object.values(scenario.tickets).some(({ text }) => text.trim() !== '') ? [] : [WARNINGS.noText]),
    ...(isHarmless ? [WARNINGS.harmless] : []),
    ...chosenRows(scenario, rows).flatMap(warningsOfRow),
  ];
}
