import EngineWorker from '../../../engine/worker.ts?worker&inline';

/** The engine's worker for the page in one file, which has no other files to start it from (tools/vite-one-file.ts). */
export const startWorker = (name: 'quorate' | 'films' = 'quorate'): Worker => new EngineWorker({ name });
