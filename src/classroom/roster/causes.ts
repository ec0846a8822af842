import type { Cause } from '../../explain/explanation';
import type { Row } from './roster';

export interface CauseGroup {
  /** Null for the students whose cause wasn't found. */
  readonly cause: Cause | null;
  readonly names: readonly string[];
}

/** The results that count, and that miss a goal or fail the test. */
export const failingRows = (roster: readonly Row[]): Row[] =>
  roster.filter(
    ({ superseded, standing, submission: { verified } }) =>
      !superseded && verified && (standing === 'open' || verified.exam?.passed === false),
  );

/** Known causes come first, the most common before the others. Then come open goals, and results without a card. */
export function groupsByCause(students: readonly { name: string; cause: Cause | null }[]): CauseGroup[] {
  const rankOf = ({ cause }: CauseGroup) => (cause === null ? 2 : cause.kind === 'next' ? 1 : 0);
  return [...Map.groupBy(students, ({ cause }) => cause?.label.en).values()]
    .map((alike) => ({ cause: alike[0].cause, names: alike.map(({ name }) => name) }))
    .sort((one, other) => rankOf(one) - rankOf(other) || other.names.length - one.names.length);
}
