import { awaitChunk } from '../../../engine/downloads/chunk-loader';
import { backOff } from '../../../engine/downloads/download';
import { type DownloadReport, downloads } from '../../../engine/downloads/status';

/**
 * A worker that is started again until its script has been downloaded, and whose own downloads are part of the page's
 * status. Its entry module must import `engine/downloads/worker-setup`.
 */
export class RetryingWorker {
  onmessage: ((event: MessageEvent) => void) | null = null;
  readonly #crashListeners = new Set<(message: string) => void>();
  readonly #url: string | null;
  readonly #start: () => Worker;
  #worker: Worker;
  /** Messages for a worker that has not reported yet; null once it has. */
  #queue: { readonly message: unknown; readonly transfer: Transferable[]; isSent: boolean }[] | null = [];
  #attempt = 0;
  #isTerminated = false;

  /** `url` is null for an inlined script. `first` is a worker that the page has started ahead of this code. */
  constructor(url: string | null, start: () => Worker, first: Worker = start()) {
    this.#url = url;
    this.#start = start;
    this.#worker = this.#listenTo(first);
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    if (this.#queue) {
      this.#queue.push({ message, transfer, isSent: false });
      this.#sendQueue(false);
    } else this.#worker.postMessage(message, transfer);
  }

  /** Calls `listener` for an uncaught exception in the worker, never for a failed download. */
  onCrash(listener: (message: string) => void): void {
    this.#crashListeners.add(listener);
  }

  terminate(): void {
    this.#isTerminated = true;
    this.#worker.terminate();
    downloads.report(this, 'ok');
  }

  /** A port can be transferred only once, so a message with one waits until the worker is known to run. */
  #sendQueue(isRunning: boolean): void {
    for (const entry of this.#queue ?? []) {
      if (!isRunning && entry.transfer.length > 0) return;
      if (!entry.isSent) this.#worker.postMessage(entry.message, entry.transfer);
      entry.isSent = true;
    }
  }

  #listenTo(worker: Worker): Worker {
    worker.onmessage = (event) => {
      if (this.#isTerminated) return;
      this.#sendQueue(true);
      this.#queue = null;
      if ('downloads' in event.data) downloads.report(this, (event.data as DownloadReport).downloads);
      else this.onmessage?.(event);
    };
    worker.onerror = (event) => {
      // A script that failed to load has thrown nothing, so the event has no line.
      if (this.#url && this.#queue && !event.lineno) void this.#restart(this.#url);
      else for (const listener of this.#crashListeners) listener(event.message || 'the worker could not be started');
    };
    return worker;
  }

  async #restart(url: string): Promise<void> {
    this.#worker.terminate();
    if (this.#isTerminated) return;
    downloads.report(this, 'offline');
    await Promise.all([awaitChunk(url), backOff(this.#attempt++)]);
    if (this.#isTerminated) return;
    this.#worker = this.#listenTo(this.#start());
    for (const entry of this.#queue ?? []) entry.isSent = false;
    this.#sendQueue(false);
  }
}
