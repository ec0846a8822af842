/** Raise it in a release that adds causes or changes the draw, and give new causes this number as their `edition`. */
export const EDITION = 5;
