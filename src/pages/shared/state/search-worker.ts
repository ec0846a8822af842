import type { ExplainReport } from '../../../engine/explain/report';
import { startWorker } from './worker';

/** It holds a whole simulator, so it is kept only while another hint is likely. */
const IDLE_MS = 300_000;

let worker: ReturnType<typeof startWorker> | undefined;
let idleTimer: ReturnType<typeof setTimeout> | undefined;

function stop(): void {
  worker?.terminate();
  worker = undefined;
}

/** Runs the engine's search for a cause in a worker of its own. A null order cancels the running one. */
export function relayOrder(order: object | null, tell: (report: ExplainReport) => void): void {
  clearTimeout(idleTimer);
  if (!order) {
    stop();
    return;
  }
  worker ??= startWorker('explain');
  worker.onCrash((error) => {
    tell({ error });
    stop();
  });
  worker.onmessage = ({ data }: MessageEvent<ExplainReport>) => {
    tell(data);
    if ('error' in data || ('isFinal' in data && data.isFinal)) idleTimer = setTimeout(stop, IDLE_MS);
  };
  worker.postMessage(order);
}
