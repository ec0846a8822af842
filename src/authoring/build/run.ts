import type { Reading } from '../explicit/model';

/** What a step did on one machine. */
export interface MachineOutput {
  readonly machine: string;
  readonly status: number;
  /** Its standard output, then its standard error. */
  readonly text: string;
}

/** Plain data, for the page. */
export interface StepResult {
  /** `looked`: it changed nothing. `refused`: it failed, as intended. */
  readonly state: 'changed' | 'looked' | 'refused' | 'failed' | 'skipped';
  readonly outputs: readonly MachineOutput[];
  /** Why it failed. */
  readonly error?: string;
  /** The lines of a file's text for which `settings` found no place. */
  readonly unwritten?: readonly string[];
  /** What it adds to the solution, as lines of a script. Known once all steps are played. */
  readonly script?: readonly string[];
  /** The index of an earlier step whose change it undoes or replaces. Only a plan that awaits confirmation has it. */
  readonly undoes?: number;
  /** The step's reading, with what playing it has decided. */
  readonly reading: Reading;
}
