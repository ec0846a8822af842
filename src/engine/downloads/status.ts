/**
 * What the downloads of a page or worker are waiting for, from harmless to worst:
 * - `ok`: nothing.
 * - `slow`: a download has not failed, but takes unusually long.
 * - `offline`: a download failed and is being retried.
 * - `missing`: the server answers without the file. The page then checks whether a new version was deployed.
 */
const STATES = ['ok', 'slow', 'offline', 'missing'] as const;

export type DownloadState = (typeof STATES)[number];

/** What a worker posts to its page: once when it starts, and whenever a download reports. */
export interface DownloadReport {
  readonly downloads: DownloadState;
}

/** Whether a download has failed and not yet succeeded. */
export const hasFailed = (state: DownloadState): boolean => state === 'offline' || state === 'missing';

/** Combines the states of all pending downloads. */
export class DownloadStatus {
  readonly #pending = new Map<object, DownloadState>();
  readonly #listeners = new Set<(state: DownloadState) => void>();
  #waitedMs = 0;
  #waitingSince: number | null = null;

  get state(): DownloadState {
    const states = [...this.#pending.values()];
    return STATES.findLast((state) => states.includes(state)) ?? 'ok';
  }

  /** Sets the state of one download, or of all those of a worker. */
  report(source: object, state: DownloadState): void {
    if (state !== 'ok') this.#pending.set(source, state);
    else if (!this.#pending.delete(source)) return;
    const now = performance.now();
    this.#waitedMs += now - (this.#waitingSince ?? now);
    this.#waitingSince = this.#pending.size > 0 ? now : null;
    for (const listener of this.#listeners) listener(this.state);
  }

  /** Calls `listener` after each report, until the returned function is called. */
  subscribe(listener: (state: DownloadState) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A clock in ms that stands still while a download waits. Time limits use it, so that an outage cannot exceed them. */
  workingTime(): number {
    return (this.#waitingSince ?? performance.now()) - this.#waitedMs;
  }
}

/** The downloads of this page or worker. A page's status includes its workers. */
export const downloads = new DownloadStatus();
