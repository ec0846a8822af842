import type { Film, FilmAnswer, FilmOrder } from '../../../engine/labs/explainer-frames';
import { startWorker } from '../../shared/state/worker';

/** A second worker: nothing in it can reach the student's world, and no terminal waits while it builds a cluster. */
let worker: Worker | null = null;
const waiting = new Set<(answer: FilmAnswer | null) => void>();

function end(answer: FilmAnswer | null): void {
  worker?.terminate();
  worker = null;
  for (const settle of waiting) settle(answer);
}

/** Gives up what is under way, and frees the worlds that were made. */
export const cancelFilms = () => end(null);

/** Null when it was cancelled. */
export function orderFilm(order: FilmOrder): Promise<Film | null> {
  return new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    const settle = (answer: FilmAnswer | null) => {
      waiting.delete(settle);
      port1.close();
      if (answer && 'error' in answer) reject(new Error(answer.error));
      else resolve(answer?.film ?? null);
    };
    waiting.add(settle);
    // A worker remembers what it couldn't load: another try needs another worker.
    port1.onmessage = ({ data }: MessageEvent<FilmAnswer>) => ('error' in data ? end(data) : settle(data));
    worker ??= startWorker('films');
    worker.onerror = ({ message }) => end({ error: message ?? '' });
    worker.postMessage(order, [port2]);
  });
}
