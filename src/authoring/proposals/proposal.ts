import type { Tolerance } from '../../lab/format/model';
import type { PromiseFile } from '../../lab/format/promise-schema';
import type { WeaknessId } from '../../lab/format/weakness-ids';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { Translated } from '../../text/translated';
import type { Waived } from '../chooser/right-attempts';
import type { ProposedGoal } from './goal-of';

export type Tolerated = 'all' | readonly (WeaknessId | Tolerance)[];

/** A goal that the solution meets, or a promise that it keeps. */
export interface Proposal {
  /** Unique, and made of what it checks, so that it stays when other steps change. */
  readonly key: string;
  readonly name: string;
  readonly text: Translated;
  readonly goal?: ProposedGoal;
  /** The line of the solution that completes the goal. */
  readonly line?: number;
  /** That line, and others without which the goal was seen to fail. */
  readonly lines?: readonly number[];
  readonly promise?: PromiseFile;
}

/** What a line of the solution is given, and no goal can check. */
export interface Unchecked {
  readonly line: number;
  readonly values: Translated;
}

export interface Proposed {
  readonly proposals: readonly Proposal[];
  /** Goals for the other values that the solution sets. They count only if the author asks for them. */
  readonly offers: readonly Proposal[];
  /** The steps that change something, but that no goal needs. */
  readonly unnoticed: readonly ScriptStep[];
  readonly unchecked: readonly Unchecked[];
  /** The text's sentences and commands that have a fault, for which the solution keeps no promise. */
  readonly unkept: readonly string[];
  readonly waived: readonly Waived[];
  /** For `exempt` in lab.yaml: the changes to the solution that pass because of what is waived. */
  readonly exempt: readonly string[];
  readonly tolerated: Tolerated;
  /** What was seen of each tolerated weakness. */
  readonly weaknesses: readonly Translated[];
  /** These aren't tolerated, so the lab's proof fails. */
  readonly failedTakeovers: readonly Translated[];
}
