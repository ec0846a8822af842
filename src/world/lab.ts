import type { Millis } from './time';

/** An aid that a lab can withhold. */
export type Lock = 'faults' | 'host' | 'hints' | 'diagnosis' | 'why' | 'causes' | 'stress';

/** A condition that a goal wants to hold at every instant. */
export interface Invariant {
  /** In CEL. */
  condition: string;
  /** The first instant at whose end it was false. */
  brokenAt?: Millis;
}

/** The student's progress in the lab that this world belongs to. */
export interface LabProgress<World> {
  /** Lab id, e.g. `cluster-lab`. */
  id: string;
  /** When each latched goal was first met, by goal id. */
  reached: Record<string, Millis>;
  invariants?: Invariant[];
  /** Every fault and repair since the lab began, if a goal judges them. */
  injected?: { at: Millis; fault: unknown }[];
  /** The seed of the student's variables; absent in a lab without variables. */
  seed?: number;
  /** The seed of the lab's set-up, if its checks build the start or the healthy cluster again to compare with it. */
  setupSeed?: number;
  /** The latest answer to each question, by goal id. */
  answers?: Record<string, string>;
  /** Every answer so far to each question with limited tries, by goal id. */
  tries?: Record<string, string[]>;
  /** Kept in the world, so that locks hold before the lab's files are loaded, and in every fork. */
  locked?: Lock[];
  /** With the lock `causes`: the first history id after the lab's set-up, which is hidden. */
  began?: number;
  /** When the time limit ends. */
  deadline?: Millis;
  /** The deadline moves on while a command keeps the student waiting. */
  freeWaits?: boolean;
  /** The world at the deadline, or when the student finished. Once set, it is graded instead of the current one. */
  handedIn?: World;
  /** The world in which a step began on the student's own machines. Only a replay of all earlier steps could build it again. */
  begun?: World;
  /** In a step: the ids of the resources that earlier steps had built when it began. */
  inherited?: string[];
  /** Only in exported files: the files of a lab that isn't built in. */
  files?: Readonly<Record<string, string>>;
}
