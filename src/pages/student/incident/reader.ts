import type { FromIncident, IncidentRequests, Progress } from '../../../engine/incident/protocol';
import { startWorker } from '../../shared/state/worker';

/** A worker that holds one incident. It has no part in the student's world. */
export class IncidentReader {
  readonly #worker = startWorker('incident');
  readonly #pending = new Map<number, { resolve(answer: unknown): void; reject(error: Error): void }>();
  #lastId = 0;

  constructor(onProgress: (progress: Progress) => void) {
    this.#worker.onmessage = ({ data }: MessageEvent<FromIncident>) => {
      if ('progress' in data) return onProgress(data.progress);
      this.#pending.get(data.answerTo)?.resolve(data.answer);
      this.#pending.delete(data.answerTo);
    };
    this.#worker.onCrash((message) => {
      for (const { reject } of this.#pending.values()) reject(new Error(message));
      this.#pending.clear();
    });
  }

  /** After `close` it is never answered. */
  ask<N extends keyof IncidentRequests>(
    request: N,
    params: IncidentRequests[N]['params'],
  ): Promise<IncidentRequests[N]['answer']> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId;
      this.#pending.set(id, { resolve, reject });
      this.#worker.postMessage({ id, request, params });
    });
  }

  close(): void {
    this.#worker.terminate();
  }
}
