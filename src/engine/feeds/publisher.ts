import type { HistoryEntry } from '../../world/history';
import type { WallClock } from '../clock/wall-clock';
import type { EngineNotice } from '../protocol';
import { diffViews, type PublicView } from '../view';

/** Minimum wall-clock time between two view updates. */
export const VIEW_MS = 50;
const INITIAL_HISTORY_MAX = 400;

/** Sends view diffs to the page, throttled. */
export class Publisher {
  readonly #wallClock: WallClock;
  readonly #emit: (notice: EngineNotice) => void;
  #published: PublicView | null = null;
  #publishedAt = Number.NEGATIVE_INFINITY;
  #historySent = -1;
  #historyRestart = true;
  /** An update was throttled and is still due. */
  pending = false;

  constructor(wallClock: WallClock, emit: (notice: EngineNotice) => void) {
    this.#wallClock = wallClock;
    this.#emit = emit;
  }

  /** Lets the next update bypass the throttle. */
  skipThrottle(): void {
    this.#publishedAt = Number.NEGATIVE_INFINITY;
  }

  /** Makes the next update replace the page's history, after a change of world. */
  restart(): void {
    this.#historyRestart = true;
    this.skipThrottle();
  }

  publish(history: readonly HistoryEntry[], buildView: () => PublicView): void {
    const now = this.#wallClock.now();
    this.pending = now - this.#publishedAt < VIEW_MS;
    if (this.pending) return;
    const view = buildView();
    const diff = diffViews(this.#published, view) ?? {};
    const newEntries = this.#newHistory(history);
    if (newEntries) diff.history = newEntries;
    if (Object.keys(diff).length === 0) return;
    this.#published = view;
    this.#publishedAt = now;
    this.#emit({ kind: 'view', diff });
  }

  #newHistory(history: readonly HistoryEntry[]) {
    const restart = this.#historyRestart;
    const newest = history.at(-1)?.id ?? -1;
    if (!restart && newest === this.#historySent) return null;
    let from = history.length;
    while (from > 0 && (restart || (history[from - 1]?.id ?? -1) > this.#historySent)) from--;
    const entries = history.slice(restart ? Math.max(0, history.length - INITIAL_HISTORY_MAX) : from);
    this.#historySent = newest;
    this.#historyRestart = false;
    return { restart, entries };
  }
}
