import type { ExplainReport } from '../../../engine/explain/report';
import type { Connection } from '../../../engine/rpc';
import { remote } from './remote';
import { startWorker } from './worker';

/** It holds a whole simulator, so it is kept only while the student goes on working. */
const IDLE_MS = 900_000;

interface Searcher {
  answerOrder(order: object, tell: (report: ExplainReport) => void): void;
}

let worker: Connection<Searcher> | undefined;
let orders = 0;
let idleTimer: ReturnType<typeof setTimeout> | undefined;

function stop(): void {
  worker?.end();
  worker = undefined;
}

/** Runs the engine's search for a cause in a worker of its own. A null order cancels the running one. */
export function relayOrder(order: object | null, tell: (report: ExplainReport) => void): void {
  clearTimeout(idleTimer);
  if (!order) {
    stop();
    return;
  }

  worker ??= remote(startWorker('explain'));
  const number = ++orders;

  worker.calls.answerOrder(order, tell).then(
    () => {
      if (number === orders) idleTimer = setTimeout(stop, IDLE_MS);
    },
    ({ message }: Error) => {
      stop();
      tell({ error: message });
    },
  );
}
