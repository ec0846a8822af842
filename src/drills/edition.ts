/** What a drill's edition stands for. Other code asks these functions, and never compares editions. */

/** Raise it in a release that adds causes or changes the draw or the grading, and give new causes this number as their `edition`. */
export const EDITION = 6;

/** The lab format whose rules grade new drills. */
export const GRADING = 11;

/** Every `grading` that a link can name. Drills up to edition 5 have none. */
export const GRADINGS = [GRADING, undefined];

/** Whether a cause or a set existed in an edition. The first causes name none. */
export const existedIn = (edition: number, { edition: since = 1 }: { readonly edition?: number }): boolean =>
  since <= edition;

/** Sets of the first edition are drawn as release 0.4.0 drew them. */
export const hasFirstDraw = (edition: number): boolean => edition === 1;

export const gradingOf = (edition: number): number | undefined => (edition >= 6 ? GRADING : undefined);
