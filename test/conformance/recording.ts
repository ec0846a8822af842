/** A line of a recording. */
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
  /** It ran beside what follows it; the line stands where it ended. */
  readonly background?: boolean;
  /** From here on the journals count that are saved next. */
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

/** What a replay of recordings gives, whatever the area. */
export interface ConformanceResult {
  readonly area: string;
  readonly passed: number;
  readonly total: number;
  readonly failures: readonly { readonly id: string; readonly detail: string }[];
}
