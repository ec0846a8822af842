import type { Command } from '../../analysis/diagnosis/cause';
import type { Effect } from '../../lab/effects';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Origin } from '../chain/origin';

/** Why a mistake has its effect, in one sentence. It is plain data. */
export interface Rule {
  readonly text: Translated;
  /** The id of the course's chapter that teaches it. */
  readonly chapter: string;
  /** A command that shows the fact in the student's world, and changes nothing. */
  readonly look?: Command;
}

/** What is known about one mistake. */
export interface Mistake {
  /** The student's world, and the one in which the check passes. Without a cure, they are the same. */
  readonly world: World;
  readonly cured: World;
  /** What the cure changes, the most telling first. `was` is what the student has. */
  readonly wanted: readonly Effect[];
  /** What the student's line has to do with the first of these. */
  readonly origin?: Origin['kind'];
  /** The line that is blamed, with what it printed if it failed. */
  readonly line?: { readonly command: string; readonly error?: string };
  /** The cure's commands, which may change something that no fact reads. */
  readonly steps?: readonly string[];
  /** The finding, in English. Absent if it belongs to another mistake. */
  readonly seen?: string;
  /** An experiment has shown that the first wanted fact alone decides the finding. */
  readonly isDecisive?: boolean;
}
