import type { TriedTrial } from '../../lab/grading/exam';
import type { EngineNotice } from '../protocol';
import type { ExamAnswer, ExamWorker, WorkerPool } from './protocol';

/** While a thread simulates, the browser compiles its code and collects its garbage on another core. */
const CORES_PER_THREAD = 2;

/**
 * Borrows workers of the stress test's pool, which the page starts. Each gets a channel of its own to the engine, since
 * copying worlds through the page's thread would stall typing.
 */
export function pagePool(emit: (notice: EngineNotice, transfer?: Transferable[]) => void): WorkerPool {
  let leases = 0;
  return {
    spareWorkers: Math.max(0, Math.floor((navigator.hardwareConcurrency || 1) / CORES_PER_THREAD) - 1),
    lease(count) {
      const id = ++leases;
      const channels = Array.from({ length: count }, () => new MessageChannel());
      const ports = channels.map(({ port2 }) => port2);
      emit({ kind: 'pool.lease', id, ports }, ports);
      return {
        workers: channels.map(({ port1 }) => askerOf(port1)),
        release() {
          for (const { port1 } of channels) port1.close();
          emit({ kind: 'pool.lease', id, ports: [] });
        },
      };
    },
  };
}

const askerOf =
  (port: MessagePort): ExamWorker =>
  (request, onTried) =>
    new Promise((resolve) => {
      port.onmessage = ({ data }: MessageEvent<ExamAnswer | { tried: TriedTrial }>) =>
        'tried' in data ? onTried?.(data.tried) : resolve(data);
      port.postMessage(request);
    });
