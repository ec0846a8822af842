/** A position in the topology's SVG coordinates. */
export interface Point {
  readonly x: number;
  readonly y: number;
}
