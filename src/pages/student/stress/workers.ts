import { type StressAnswer, type StressWorker, WORKERS_MAX } from '../../../engine/stress/pool';
import type { RetryingWorker } from '../../shared/downloads/retrying-worker';
import { startWorker } from '../../shared/state/worker';

/** The terminals' own worker is mostly idle, so it needs no core of its own. */
export const startWorkers = (): RetryingWorker[] =>
  Array.from({ length: Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX) }, () => startWorker('stress'));

/** A terminated worker never answers, which is what ends a cancelled test. */
export function askerOf(worker: RetryingWorker): StressWorker {
  let settle: (answer: StressAnswer) => void = () => {};
  worker.onmessage = ({ data }) => settle(data);
  worker.onCrash((error) => settle({ error }));
  return (request) =>
    new Promise((resolve) => {
      settle = resolve;
      worker.postMessage(request);
    });
}
