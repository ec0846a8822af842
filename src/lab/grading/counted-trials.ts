import type { Lab } from '../format/model';

/** The trials of a lab's test that count for its score. */
export const countedTrials = ({ exam }: Pick<Lab, 'exam'>) =>
  exam.flatMap(({ id, title, weight, penalty }) =>
    weight === null ? [] : { id, title, weight, ...(penalty && { penalty }) },
  );
