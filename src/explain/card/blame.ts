import type { Command } from '../../analysis/diagnosis/cause';
import type { Effect } from '../../lab/effects';
import type { Misconception } from '../../lab/misconceptions/read';
import type { Translated } from '../../text/translated';
import type { Origin } from '../chain/origin';
import type { Cause } from '../explanation';
import type { Line } from '../work/line';
import type { Card } from './card';

/** A line of the student's, and the part of it that matters. */
export interface Quote {
  readonly line: Line;
  readonly word?: string;
  /** One of the lines that it has written to a file. */
  readonly written?: string;
  readonly losesData?: true;
  /**
   * What already shows that the line and its word are at fault: a replay with them corrected, a written misconception,
   * or the finding itself, as with lost data. Any other line is only a suspect.
   */
  readonly evidence?: 'replay' | 'misconception' | 'observed';
  /** It isn't blamed. The note tells how it bears on the line before it. */
  readonly isContext?: true;
}

/** What the search knows about one cause. What of it has evidence becomes a card. */
export interface Blame {
  readonly kind: Card['kind'];
  readonly quotes: readonly Quote[];
  /** The wrong idea that the lab's author has foreseen behind it. */
  readonly idea?: Misconception;
  /** What the student's world has. */
  readonly fact?: Translated;
  /** The fact is the diagnosis of the check's own symptom. */
  readonly isDiagnosed?: true;
  /** The quotes and the note make the fact plain, so the card leaves it out. */
  readonly isEvident?: boolean;
  readonly note?: Translated;
  readonly look?: Command;
  /** What the cure changes, and with which commands. */
  readonly wanted?: readonly Effect[];
  readonly steps?: readonly Line[];
  /** The finding goes if one kind of fact changes, and nothing else. */
  readonly isOnlyChange?: boolean;
  readonly origin?: Origin['kind'];
}

/** The causes of one failure. */
export interface Account extends Omit<Cause, 'text' | 'look' | 'mechanism' | 'lines'> {
  readonly blames: readonly Blame[];
}
