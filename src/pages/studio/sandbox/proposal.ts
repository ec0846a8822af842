import type { PromiseFile } from '../../../lab/format/promise-schema';
import type { CheckFile } from '../../../lab/format/schema';
import type { WeaknessId } from '../../../lab/format/weakness-ids';
import type { Translated } from '../../../text/translated';
import type { Claim } from './claim';

export type Tolerated = 'all' | readonly WeaknessId[];

/** A candidate goal: false at the start and true now. Or a promise that the solution keeps. */
export interface Proposal {
  readonly name: string;
  readonly text: Translated;
  /** Probably what the author intended, rather than a side effect. */
  readonly recommended: boolean;
  /** A CEL condition that is true while the goal may still be met without further action. */
  readonly settling: string | null;
  readonly checks: readonly {
    readonly holds: string;
    /** The same as a line of `succeeds`, if a command can tell. */
    readonly succeeds?: string;
    readonly otherwise: Translated;
    /** The solution step from which the check holds; null if the solution never satisfies it. */
    readonly step: number | null;
    readonly repair?: Claim['repair'];
  }[];
  readonly promise?: PromiseFile;
  /** A check that belongs to no one step. `guard`: it passes at the start too. */
  readonly invariant?: { readonly check: CheckFile; readonly guard: boolean };
}
