import type { RetryingWorker } from '../downloads/retrying-worker';
import { startWorker } from './worker';

const leases = new Map<number, readonly RetryingWorker[]>();

/** Starts a worker of the pool for each of the engine's ports, and ends those that the lease had before. */
export function leaseWorkers(id: number, ports: readonly MessagePort[]): void {
  for (const worker of leases.get(id) ?? []) worker.terminate();
  leases.delete(id);
  if (ports.length > 0) leases.set(id, ports.map(startOn));
}

function startOn(port: MessagePort): RetryingWorker {
  const worker = startWorker('stress');
  worker.postMessage(null, [port]);
  return worker;
}
