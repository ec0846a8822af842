/** Raise it in a release that adds causes or changes the draw or the grading, and give new causes this number as their `edition`. */
export const EDITION = 6;

/** The lab format whose rules grade new drills. */
export const GRADING = 11;

/** Every `grading` that a link can name. Drills up to edition 5 have none. */
export const GRADINGS = [GRADING, undefined];

export const gradingOf = (edition: number): number | undefined => (edition >= 6 ? GRADING : undefined);
