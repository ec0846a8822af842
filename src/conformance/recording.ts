import { existsSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { ToolSetName } from '../world/tool-set';

/** A line of a cluster recording. */
export interface RecordedLine {
  readonly t: number;
  readonly node?: string;
  readonly cmd?: string;
  readonly user?: string;
  readonly stdin?: string;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly rc?: number;
  readonly secs?: number;
  readonly poll?: boolean;
  readonly same?: boolean;
  readonly fault?: string;
  /** The command ran in the background; its line was written when it ended. */
  readonly background?: boolean;
  /** Starts the time window of the journals that are saved next. */
  readonly mark?: string;
  /** The tag under which the journals of `nodes` were saved. */
  readonly journal?: string;
  readonly nodes?: readonly string[];
  /** This moment on the clock of the journals. */
  readonly monotonic_now?: number;
}

/** A line of a node's journal, at seconds since the scenario began. */
export interface JournalLine {
  readonly t: number;
  readonly message: string;
}

/** What a step printed, and when. */
export interface StepOutput {
  readonly t: number;
  readonly node: string;
  readonly cmd: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly rc: number;
  readonly secs: number;
}

export interface ConformanceOptions {
  /** Counts only the cases whose name contains this. */
  readonly filter?: string;
  /** False turns the replay aids off; README.md lists them. Default: true. */
  readonly aids?: boolean;
  /** The tool set with which the recordings were made. Default: the course's. */
  readonly tools?: ToolSetName;
}

export interface Failure {
  readonly id: string;
  readonly detail: string;
}

/** The result of one area. */
export interface ConformanceResult {
  readonly area: string;
  readonly passed: number;
  readonly total: number;
  readonly failures: readonly Failure[];
}

/** A recorded file may be kept compressed, as `PATH.gz`. */
export const isRecorded = (path: string): boolean => existsSync(path) || existsSync(`${path}.gz`);

export function readRecorded(path: string): string {
  return (existsSync(`${path}.gz`) ? gunzipSync(readFileSync(`${path}.gz`)) : readFileSync(path)).toString('utf8');
}

export function readJsonLines<Line>(path: string): Line[] {
  const lines = readRecorded(path).split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Line);
}
