/** The mechanisms that a figure can show on their own. docs/contributors/chapters.md describes each. */
export const FOCUSES = [
  'beliefs',
  'token',
  'majority',
  'race',
  'witness',
  'watchdog',
  'scores',
  'members',
  'sites',
  'ticket',
  'placement',
  'orders',
] as const;

export type Focus = (typeof FOCUSES)[number];

/** The mechanism among what an explainer draws, if there is one. */
export const focusOf = (draws: readonly string[]): Focus | undefined => FOCUSES.find((focus) => draws.includes(focus));
