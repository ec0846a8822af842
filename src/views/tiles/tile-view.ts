import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';

/** `command` and `review` claim no fault: a command whose effect is unknown, and a look at the cluster as it is. */
export type FaultPicture =
  | 'power'
  | 'powers'
  | 'power-on'
  | 'reboot'
  | 'restart'
  | 'freeze'
  | 'panic'
  | 'standby'
  | 'move'
  | 'kill'
  | 'corosync'
  | 'hang'
  | 'link'
  | 'split'
  | 'isolate'
  | 'bad-link'
  | 'cable'
  | 'repair'
  | 'fence'
  | 'bmc'
  | 'disk'
  | 'disk-path'
  | 'quorum-device'
  | 'timing'
  | 'command'
  | 'review';

/**
 * `running`: some of its trials have passed, and more may come. `unjudged` is neither a tick nor a cross, and nor is
 * `unneeded`: the design has nothing that this disaster could hit. `locked`: an earlier disaster comes first.
 */
export type TileState = 'waiting' | 'running' | 'passed' | 'failed' | 'unjudged' | 'unneeded' | 'locked';

/** A fault, and what came of it. */
export interface TileView {
  readonly picture: FaultPicture;
  readonly name: Translated;
  readonly state: TileState;
  /** A few words. */
  readonly outcome?: Translated;
  /** How often the fault was tried. */
  readonly tries?: number;
}

/** A promise is tried with these whether it names them or not. */
export const UNNAMED_STEPS = ['move', 'restart'] as const;
export type UnnamedStep = (typeof UNNAMED_STEPS)[number];

/** A tile of a lab's test. */
export interface TestTile extends TileView {
  readonly id: string;
  /** The lab's trials that it stands for. */
  readonly trials: readonly string[];
  /** Those of them whose failure it shows. */
  readonly failures: readonly string[];
  /** The trial that its replay comes from. Absent if there is nothing to watch. */
  readonly played?: string;
  /** The outage that a passed tile tells of. */
  readonly outageMs?: Millis;
  /** What its promises have also passed, without a tile for it. */
  readonly alsoPassed?: readonly UnnamedStep[];
  /** The id of the chapter that helps with it. */
  readonly chapter?: string;
  /** In a staged lab, the disaster to work on: the first that isn't survived. */
  readonly isOpen?: true;
}
