/** The demands that can be proved on their own. Reading and reviewing the lab always come first. */
export const DEMANDS = [
  'nothing',
  'solution',
  'expressions',
  'omission',
  'near-miss',
  'requirement',
  'misconception',
  'hints',
  'exam',
  'offer',
  'symptom',
  'spelling',
  'harm',
  'typo',
  'variant',
  'option',
  'weakening',
  'variables',
  'tools',
] as const;

export type Demand = (typeof DEMANDS)[number];
