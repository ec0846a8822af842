/** What an author might take for proved, although it isn't. */
import type { Translated } from '../../text/translated';
import { chosenRows, isBuild } from './edit';
import { WARNINGS, type WorkMessages, workMessages } from './messages';
import type { Comparison, Row, Scenario } from './model';

export const isStillDown = (rows: readonly Row[]): boolean =>
  rows.some(({ id, repaired }) => id === 'at-rest' && !repaired.isGood);

function warningsOfRow({ name, group, fault, check, demands, warnings = [] }: Row, words: WorkMessages): Translated[] {
  if (group === 'worse') return [words.worse(name)];
  if ((fault ?? check) && demands.length === 0) return [WARNINGS.untested(name)];

  const literal = demands.filter(({ isLiteral }) => isLiteral).map(({ text }) => words.literal(text));
  return [...warnings.map(words.weakness), ...literal];
}

export function warningsOf(scenario: Scenario, { rows, differs }: Comparison): Translated[] {
  const words = workMessages(isBuild(scenario));
  const isHarmless = !isBuild(scenario) && differs === 'in-settings';

  return [
    ...(isStillDown(rows) ? [words.stillDown] : []),
    ...(Object.values(scenario.tickets).some(({ text }) => text.trim() !== '') ? [] : [WARNINGS.noText]),
    ...(isHarmless ? [WARNINGS.harmless] : []),
    ...chosenRows(scenario, rows).flatMap((row) => warningsOfRow(row, words)),
  ];
}
