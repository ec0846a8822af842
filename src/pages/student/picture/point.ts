/** A place in the picture, in its own pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}
