import type { Attempt } from '../../../course/command-question';
import type { AttemptRequest, ScenarioResponse } from '../../../engine/labs/course-scenarios';
import type { ExplainerFrames, ExplainerRequest } from '../../../engine/labs/explainer-frames';
import type { RetryingWorker } from '../../shared/downloads/retrying-worker';
import { startWorker } from '../../shared/state/worker';

/** Scenarios run in a second worker, so they cannot affect the student's world or block the terminals. */
let worker: RetryingWorker | null = null;
const pending = new Set<(answer: ScenarioResponse | null) => void>();

function stopWorker(answer: ScenarioResponse | null): void {
  worker?.terminate();
  worker = null;
  for (const settle of pending) settle(answer);
}

/** Cancels all running scenarios and frees their worlds. */
export const cancelScenarios = () => stopWorker(null);

export const runScenario = (request: ExplainerRequest) => ask<ExplainerFrames>(request);
export const runAttempt = (request: AttemptRequest) => ask<Attempt>(request);

/** Resolves to the worker's result, or to null if it was cancelled. */
function ask<Result>(request: ExplainerRequest | AttemptRequest): Promise<Result | null> {
  return new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    const settle = (answer: ScenarioResponse | null) => {
      pending.delete(settle);
      port1.close();
      if (answer && 'error' in answer) reject(new Error(answer.error));
      else resolve(answer && (answer.result as Result));
    };
    pending.add(settle);
    port1.onmessage = ({ data }: MessageEvent<ScenarioResponse>) => ('error' in data ? stopWorker(data) : settle(data));
    if (!worker) {
      worker = startWorker('films');
      worker.onCrash((error) => stopWorker({ error }));
    }
    worker.postMessage(request, [port2]);
  });
}
