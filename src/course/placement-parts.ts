/** What a picture can show of the scheduler's reasons. docs/contributors/chapters.md describes each. */
export const PLACEMENT_PARTS = [
  'scores',
  'members',
  'colocation',
  'order',
  'constraints',
  'capacity',
  'failures',
  'uplink',
  'priority',
  'bans',
  'promoted',
  'boot',
  'held-writes',
] as const;

export type PlacementPart = (typeof PLACEMENT_PARTS)[number];

export const placementPartsOf = (draws: readonly string[]): PlacementPart[] =>
  PLACEMENT_PARTS.filter((part) => draws.includes(part));
