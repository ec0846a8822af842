import type { Score } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import type { Gradebook } from '../gradebook/gradebook';
import { gradebookMessages } from '../gradebook/messages';
import { csvText } from '../roster/csv';
import { rosterMessages } from '../roster/messages';

/** Every change of a grade, oldest first, with the cells of `gradebookMessages.changeColumns`. The labs in `exams` are passed, not complete. */
export function overrideList({ columns, rows }: Gradebook, language: Language, exams: readonly string[] = []) {
  const words = gradebookMessages[language];
  const { standings, examStandings } = rosterMessages[language];
  const gradeText = ({ points, of, passed }: Score, lab: string) => {
    const names = exams.includes(lab) ? examStandings : standings;
    return `${points} / ${of} (${passed ? names.passed : names.open})`;
  };

  return rows
    .flatMap(({ student: [person], overrides }) => overrides.map((override) => ({ ...override, person })))
    .sort((a, b) => a.number - b.number)
    .map(({ at, person, lab, from, to, isMinimum, reason }) => [
      new Date(at),
      person.name,
      person.listed?.id ?? '',
      columns.find(({ id }) => id === lab)?.title[language] ?? lab,
      from ? gradeText(from, lab) : '',
      to ? `${isMinimum ? '≥ ' : ''}${gradeText(to, lab)}` : words.changeUndone,
      reason,
    ]);
}

export const overridesCsv = (gradebook: Gradebook, language: Language): string =>
  csvText([
    gradebookMessages[language].changeColumns,
    ...overrideList(gradebook, language).map(([at, name, id, ...others]) => [at, name, { id: String(id) }, ...others]),
  ]);
