import { Catalogue } from '../../lab/catalogue';
import type { ExamWorker } from './protocol';
import { examWorker } from './worker';

/** A worker in this thread that, like a real one, shares no object with its engine. */
export function detachedWorker(): ExamWorker {
  const ask = examWorker(new Catalogue({ labs: [], read: async () => ({}) }));
  return async (request, onTried) =>
    structuredClone(await ask(structuredClone(request), (tried) => onTried?.(structuredClone(tried))));
}
