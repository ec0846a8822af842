export const startWorker = (name: 'quorate' | 'films' = 'quorate'): Worker =>
  new Worker(new URL('../../../engine/worker.ts', import.meta.url), { type: 'module', name });
