import type { Calls, Connection } from '../../../engine/rpc';
import { remote } from '../../shared/state/remote';
import type { Checker } from '../checker';
import { startWorker } from '../workers';

/** One worker is kept between jobs, because it remembers the clusters and faults that it has played. */
let idle: Connection<Checker> | null = null;

/** Starts a job in a worker of its own, and returns a function that cancels it. */
export function runInWorker(job: (calls: Calls<Checker>) => Promise<void>, onError: (error: unknown) => void) {
  const connection = idle ?? remote<Checker>(startWorker('prover'));
  let isRunning = true;
  idle = null;

  const cancel = () => {
    if (isRunning) connection.end();
    isRunning = false;
  };

  job(connection.calls).then(
    () => {
      if (!isRunning) return;

      isRunning = false;
      idle?.end();
      idle = connection;
    },
    (error) => {
      cancel();
      onError(error);
    },
  );
  return cancel;
}
