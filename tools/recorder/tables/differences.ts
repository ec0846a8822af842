// The kinds of a listed difference, which the label at the start of its reason gives.

const LABELS = ['chance', 'not simulated', 'artefact'] as const;

export type DifferenceKind = (typeof LABELS)[number] | 'wrong';

export const kindOf = (reason: string): DifferenceKind =>
  LABELS.find((label) => reason.startsWith(`${label}: `)) ?? 'wrong';
