import type { DrillSet } from './drill-set';

/** Stands for a topic or difficulty that the set leaves open. */
export const ANY = 'any';

export const codeOfSet = ({ edition, seed, topic, difficulty }: DrillSet): string =>
  ['set', edition, seed, topic ?? ANY, difficulty ?? ANY].join('-');
