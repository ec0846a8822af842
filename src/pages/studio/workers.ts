/** One script serves as the world beside the editor, as its reviewer and as the prover: worker.ts. */
export const startWorker = (): Worker => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
