import type { EngineNotice } from '../protocol';
import type { Finding } from '../recheck/finding';
import type { Rechecker, RecheckOrder } from '../recheck/order';
import { connect } from '../rpc';
import type { ExamWorker, WorkerCrash, WorkerPool } from './protocol';

/** While a thread simulates, the browser compiles its code and collects its garbage on another core. */
const CORES_PER_THREAD = 2;

interface PoolService {
  answerExam: ExamWorker;
  answerRecheck(order: RecheckOrder): Promise<Finding>;
}

/**
 * Borrows workers that the page starts. Each gets a channel of its own to the engine, since
 * copying worlds through the page's thread would stall typing.
 */
export function pagePool(
  emit: (notice: EngineNotice, transfer?: Transferable[]) => void,
): WorkerPool & { readonly recheck: Rechecker } {
  let leases = 0;

  function borrow(count: number) {
    const id = ++leases;
    const channels = Array.from({ length: count }, () => new MessageChannel());
    const connections = channels.map(({ port1 }) => connect<PoolService>(port1));

    const crashes = new MessageChannel();
    crashes.port1.onmessage = ({ data }: MessageEvent<WorkerCrash>) =>
      connections[data.index]?.end(new Error(data.message));

    const ports = channels.map(({ port2 }) => port2);
    emit({ kind: 'pool.lease', id, ports, crashes: crashes.port2 }, [...ports, crashes.port2]);

    return {
      services: connections.map(({ calls }) => calls),
      release() {
        for (const connection of connections) connection.end();
        crashes.port1.close();
        emit({ kind: 'pool.lease', id, ports: [] });
      },
    };
  }

  return {
    spareWorkers: Math.max(0, Math.floor((globalThis.navigator?.hardwareConcurrency || 1) / CORES_PER_THREAD) - 1),
    lease(count) {
      const { services, release } = borrow(count);
      const workers = services.map(
        (service): ExamWorker =>
          (request, onTried) =>
            service.answerExam(request, onTried).catch(({ message }: Error) => ({ error: message })),
      );
      return { workers, release };
    },
    async recheck(order, signal) {
      const { services, release } = borrow(1);
      signal.addEventListener('abort', release);
      try {
        return (await services[0]?.answerRecheck(order)) ?? 'unknown';
      } finally {
        release();
      }
    },
  };
}
