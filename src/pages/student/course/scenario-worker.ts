import type { CommandQuestion } from '../../../course/schema';
import type { FigureMoment, FigureRequest } from '../../../engine/figures/figure-run';
import type { AttemptRequest, scenarios } from '../../../engine/labs/course-scenarios';
import type { Calls, Connection } from '../../../engine/rpc';
import { remote } from '../../shared/state/remote';
import { startWorker } from '../../shared/state/worker';

const CANCELLED = new Error('the scenario was cancelled');

/** Scenarios run in a second worker, so they cannot affect the student's world or block the terminals. */
let worker: Connection<typeof scenarios> | null = null;

function stopWorker(reason: Error): void {
  worker?.end(reason);
  worker = null;
}

/** Cancels all running scenarios and frees their worlds. */
export const cancelScenarios = () => stopWorker(CANCELLED);

export const runFigure = (request: FigureRequest) => ask((calls) => calls.recordFigure(request));
export const worldOfFigure = (moment: FigureMoment) => ask((calls) => calls.figureWorld(moment));
export const worldOfQuestion = (question: CommandQuestion, after: string) =>
  ask((calls) => calls.questionWorld(question, after));
export const runAttempt = (request: AttemptRequest) => ask((calls) => calls.attempt(request));

/** Resolves to null if it was cancelled. After a failure, the next try gets a new worker. */
async function ask<Result>(call: (calls: Calls<typeof scenarios>) => Promise<Result>): Promise<Result | null> {
  worker ??= remote(startWorker('films'));

  try {
    return await call(worker.calls);
  } catch (error) {
    if (error === CANCELLED) return null;

    stopWorker(error as Error);
    throw error;
  }
}
