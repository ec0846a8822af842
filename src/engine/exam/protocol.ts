import type { LabFiles } from '../../lab/format/files';
import type { ExplainedTrial } from '../../lab/grading/exam';
import type { Attempt, TriedTrial } from '../../lab/grading/trial';
import type { World } from '../../world/world';

/** What a worker examines. It reads a built-in lab by its id, and any other from `files`. */
export interface ExamSubject {
  readonly lab: string;
  readonly files: LabFiles;
  readonly world: World;
}

export interface TrialOutcome {
  readonly attempt: Attempt;
  readonly explained: ExplainedTrial;
}

/**
 * A worker is first given the world to examine, or else the student's world, from which it prepares that. Each further
 * request runs the trial with that index.
 */
export type ExamRequest =
  { readonly open: ExamSubject } | { readonly prepare: ExamSubject } | { readonly trial: number };

export interface ExamAnswer {
  /** Of `prepare`. It is missing if a goal is unmet, or the cluster is not at rest. */
  readonly examined?: World;
  readonly outcome?: TrialOutcome;
  readonly error?: string;
}

export type ExamWorker = (request: ExamRequest, onTried?: (tried: TriedTrial) => void) => Promise<ExamAnswer>;

/** Only the page can see that a worker has crashed. It tells the engine, which runs the trial itself. */
export interface WorkerCrash {
  /** Among the workers of the lease. */
  readonly index: number;
  readonly message: string;
}

export interface Lease {
  readonly workers: readonly ExamWorker[];
  /** Ends the workers. What they were asked is never answered. */
  release(): void;
}

export interface WorkerPool {
  /** How many workers can run without slowing down the engine's own thread. */
  readonly spareWorkers: number;
  lease(count: number): Lease;
}
