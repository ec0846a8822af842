/** The sandbox, the reviewer and the prover all run the same script, worker.ts. */
export const startWorker = (): Worker => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
