import type { Clause } from '../lab/effects/wording/describe';

/** A typed line and what it changed. */
export interface CommandView {
  readonly id: number;
  readonly machine: string;
  readonly line: string;
  readonly hasChanged: boolean;
  /** What the line doesn't say itself, the most telling first. Backticks mark values. */
  readonly effects: readonly Clause[];
  /** The number of further effects that are not listed. */
  readonly omitted: number;
  /** The machines for which the lab gives this line, if it was typed on another. */
  readonly meantFor: readonly string[];
  /** It ended last, but another line has been typed since it began. */
  readonly isEarlier?: true;
}
