import type { Translated } from '../text/translated';
import type { Line } from './work/line';

/** One of the student's lines that a card shows. */
export interface Quote {
  readonly line: Line;
  /** The wrong word. */
  readonly word?: string;
  readonly losesData?: true;
}

/** The second part of a card: a misconception, a rule, a slip or a loss of data. */
export interface Blame {
  /** The same for all students with this cause. */
  readonly label: Translated;
  readonly quotes: readonly Quote[];
  /** A fact about the lines, which gives nothing away. */
  readonly fact?: Translated;
  /** What to type instead. */
  readonly advice?: Translated;
  /** The lines with that correction. */
  readonly corrected?: readonly Line[];
  /** The written explanation. */
  readonly rule?: Translated;
  /** The id of a chapter about it. */
  readonly reading?: string;
}
