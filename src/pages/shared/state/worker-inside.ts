import EngineWorker from '../../../engine/worker.ts?worker&inline';

/**
 * Starts the engine worker from inlined code. The single-file build uses this instead of worker.ts (see
 * tools/vite-one-file.ts).
 */
export const startWorker = (name: 'quorate' | 'films' = 'quorate'): Worker => new EngineWorker({ name });
