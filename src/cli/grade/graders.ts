import { type EventEmitter, on, once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { DEFAULT_LIMIT_SECONDS, isDue, limitFor, withOutcome } from '../../classroom/roster/pending';
import type { Submission } from '../../classroom/roster/submissions';
import type { CheckOptions } from '../../engine/class/check';
import { checkText, claimOf, labelOf } from '../../engine/class/check-text';
import type { LabFiles } from '../../lab/format/files';
import { courseStage } from './course-stage';
import { endsOnDisk } from './ends-on-disk';

export interface Task extends CheckOptions {
  readonly files: LabFiles;
  readonly text: string;
  /** Asks only for what the result records. */
  readonly isClaimOnly?: true;
}

export type Outcome = Pick<Submission, 'verified' | 'refused' | 'recorded'>;

/** Grades one result at a time. */
export interface Grader {
  grade(task: Task, seconds: number): Promise<Outcome>;
  close(): Promise<unknown>;
}

/** Each thread keeps its own worlds in memory. */
const DEFAULT_JOBS_MAX = 4;

export const defaultJobs = (): number => Math.min(availableParallelism(), DEFAULT_JOBS_MAX);

export interface GraderOptions {
  /** Where graders share what students' earlier steps have led to. */
  readonly endsFolder?: string;
}

/** Has no time limit, because a replay can't be interrupted from within. */
export function localGrader({ endsFolder }: GraderOptions = {}, onPartReplayed?: () => void): Grader {
  const stage = {
    ...courseStage(),
    ends: endsFolder === undefined ? undefined : endsOnDisk(endsFolder),
    onPartReplayed,
  };
  return {
    close: async () => {},
    grade: async ({ files, text, isClaimOnly, ...options }) =>
      isClaimOnly
        ? { recorded: await claimOf(stage, files, text, options.history) }
        : checkText(stage, files, text, options),
  };
}

/** Adds its claim to an old result whose replay has crashed `grader`. */
export function withClaims(grader: Grader): Grader {
  return {
    close: grader.close,
    async grade(task, seconds) {
      const outcome = await grader.grade(task, seconds);
      if (outcome.refused?.reason !== 'crash') return outcome;

      const { recorded } = await grader.grade({ ...task, isClaimOnly: true }, seconds);
      return { ...outcome, recorded };
    },
  };
}

const THREAD = 'grading thread';
/** A thread's message that it has replayed one of a result's earlier parts. */
export const PART_REPLAYED = 'part replayed';

export const isGradingThread = (): boolean => workerData?.role === THREAD;

export function serveGrading(): number {
  const grader = localGrader(workerData, () => parentPort?.postMessage(PART_REPLAYED));
  parentPort?.on('message', async (task: Task) =>
    parentPort?.postMessage(await grader.grade(task, Number.POSITIVE_INFINITY)),
  );
  parentPort?.postMessage('ready');
  return 0;
}

/** The thread's next outcome. In a lab with steps, each earlier part gets the whole limit. Rejects with an AbortError if it is late. */
export async function outcomeOf(thread: EventEmitter, seconds: number): Promise<Outcome> {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), Math.ceil(seconds * 1000));
  try {
    const messages = on(thread, 'message', { signal: limit.signal });
    for await (const [message] of messages) {
      if (message !== PART_REPLAYED) return message;
      timer.refresh();
    }
    throw new Error('the thread has ended');
  } finally {
    clearTimeout(timer);
  }
}

/** Grades in a thread, which is replaced when a result crashes it or runs out of time or memory. */
export function threadGrader({ endsFolder }: GraderOptions = {}, memoryMb?: number): Grader {
  let thread: Worker | undefined;
  const close = async () => {
    await thread?.terminate();
    thread = undefined;
  };
  return withClaims({
    close,
    async grade(task, seconds) {
      if (!thread) {
        // The thread runs this same command, whether that is the sources' bundle or the installed one.
        const started = new Worker(process.argv[1] ?? '', {
          argv: ['grade'],
          workerData: { role: THREAD, endsFolder },
          resourceLimits: { maxOldGenerationSizeMb: memoryMb },
        });
        await once(started, 'message');
        thread = started;
      }
      try {
        thread.postMessage(task);
        return await outcomeOf(thread, seconds);
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        const isLate = error.name === 'AbortError';
        await close();
        return {
          refused: isLate ? { reason: 'time', about: `${seconds} s` } : { reason: 'crash', about: error.message },
        };
      }
    },
  });
}

/**
 * Each grader takes the next waiting result, and is closed when none is left. Without a `limit` in seconds, a result that runs out
 * of time queues again for a longer try.
 */
export async function gradeAll(
  submissions: readonly Submission[],
  taskOf: (lab: string) => Omit<Task, 'text'> | undefined,
  graders: readonly Grader[],
  limit?: number,
): Promise<Submission[]> {
  const graded: Submission[] = [];
  const waiting = [...submissions.entries()];
  const work = async (grader: Grader) => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [at, submission] = next;
      const labelled = await labelOf(submission.text);
      const task = 'label' in labelled ? taskOf(labelled.label.lab) : undefined;
      const seconds = limit ?? limitFor(submission, DEFAULT_LIMIT_SECONDS);
      const outcome = task && (await grader.grade({ ...task, text: submission.text }, seconds));
      const result = withOutcome(submission, { ...labelled, ...outcome }, seconds);
      graded[at] = result;
      if (limit === undefined && result.pending && isDue(result)) waiting.push([at, result]);
    }
  };
  await Promise.all(graders.map((grader) => work(grader).finally(grader.close)));
  return graded;
}
