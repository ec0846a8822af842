export type Command = readonly [program: string, ...args: string[]];

export interface Execution {
  readonly succeeded: boolean;
  readonly stdout: string;
  /** Standard output and standard error, in the order in which they arrived. */
  readonly output: string;
  /** User and system time of the command and of the processes that it waited for; 0 where it cannot be measured. */
  readonly processorSeconds: number;
}

export interface Tally {
  readonly passed: number;
  readonly failed: number;
  /** Titles of tests that passed only on a retry. They count as neither passed nor failed. */
  readonly flaky?: readonly string[];
  /** Titles of tests that could not run here. */
  readonly skipped?: readonly string[];
  /** Lines to repeat at the end of the run. */
  readonly notes?: readonly string[];
  /** Durations of the check's test files. */
  readonly parts?: readonly { readonly name: string; readonly seconds: number }[];
  /** Printed instead of the command's output. */
  readonly text?: string;
  /** The test files that failed, if nothing else did. */
  readonly failedFiles?: readonly string[];
}

/** `npm test`, `npm run test:ci` and `npm run test:release`. Each includes the one before it, and `npm run test:sweep` has the rest. */
export type Run = 'quick' | 'ci' | 'release' | 'sweep';

export interface Setting {
  /** An empty folder that lasts for this run. */
  readonly scratch: string;
  readonly cores: number;
}

export interface Check {
  readonly name: string;
  readonly command: Command;
  /** The smallest run that has it. The default is `ci`. */
  readonly run?: Run;
  /** Names of the checks that must have passed before this one starts. They are run even if they weren't chosen. */
  readonly needs?: readonly string[];
  /** A run that leaves it out, because smaller checks there assert all that it does. */
  readonly replacedIn?: Run;
  /** Its command is a test runner that finds its own files. `--shard=2/6` or some paths at its end make it run fewer. */
  readonly isDivisible?: boolean;
  /** How many cores the command keeps busy. The default is 1. */
  readonly cores?: number;
  /** Why the check cannot run here, if it cannot. */
  readonly unavailable?: string;
  /** Prepares the run and returns further environment variables for it. */
  readonly setUp?: () => Promise<Record<string, string>>;
  /** Without it, the check counts as one test, which passes if the command succeeds. */
  readonly judge?: (execution: Execution) => Tally;
}

export interface Outcome extends Tally {
  readonly name: string;
  /** Of a kept result: the commit that it is from. */
  readonly commit?: string;
  readonly seconds: number;
  readonly processorSeconds: number;
}
