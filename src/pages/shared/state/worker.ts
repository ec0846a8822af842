import workerUrl from '../../../engine/worker.ts?worker&url';

/** Starts the engine's worker. Its name decides what it does. */
export const startWorker = (name: 'quorate' | 'films' | 'checker' = 'quorate'): Worker =>
  new Worker(workerUrl, { type: 'module', name });
