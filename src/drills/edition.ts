/** An edition decides only what a link draws. Every drill is graded alike. */

/** Raise it in a release that adds causes or changes the draw, and give new causes this number as their `edition`. */
export const EDITION = 7;

/** Whether a cause, a kind or a set existed in an edition. The first ones name none. */
export const existedIn = (edition: number, { edition: since = 1 }: { readonly edition?: number }): boolean =>
  since <= edition;

/** Sets of the first edition are drawn as release 0.4.0 drew them. */
export const hasFirstDraw = (edition: number): boolean => edition === 1;
