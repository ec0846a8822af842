import type { ExplainerFrames, ExplainerRequest, ExplainerResponse } from '../../../engine/labs/explainer-frames';
import type { RetryingWorker } from '../../shared/downloads/retrying-worker';
import { startWorker } from '../../shared/state/worker';

/** Scenarios run in a second worker, so they cannot affect the student's world or block the terminals. */
let worker: RetryingWorker | null = null;
const pending = new Set<(answer: ExplainerResponse | null) => void>();

function stopWorker(answer: ExplainerResponse | null): void {
  worker?.terminate();
  worker = null;
  for (const settle of pending) settle(answer);
}

/** Cancels all running scenarios and frees their worlds. */
export const cancelScenarios = () => stopWorker(null);

/** Runs a scenario and resolves to its recording, or to null if it was cancelled. */
export function runScenario(order: ExplainerRequest): Promise<ExplainerFrames | null> {
  return new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    const settle = (answer: ExplainerResponse | null) => {
      pending.delete(settle);
      port1.close();
      if (answer && 'error' in answer) reject(new Error(answer.error));
      else resolve(answer?.film ?? null);
    };
    pending.add(settle);
    port1.onmessage = ({ data }: MessageEvent<ExplainerResponse>) =>
      'error' in data ? stopWorker(data) : settle(data);
    if (!worker) {
      worker = startWorker('films');
      worker.onCrash((error) => stopWorker({ error }));
    }
    worker.postMessage(order, [port2]);
  });
}
