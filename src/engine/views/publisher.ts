import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { EngineNotice } from '../protocol';
import { diffViews, type PublicView } from './view';

/** Shortest wall time between two views: 20 a second. */
export const VIEW_MS = 50;
const HISTORY_FIRST = 400;

/** Tells the page what has changed since it was told last. */
export class Publisher {
  readonly #wallClock: WallClock;
  readonly #emit: (notice: EngineNotice) => void;
  #published: PublicView | null = null;
  #publishedAt = Number.NEGATIVE_INFINITY;
  #historySent = -1;
  #historyRestart = true;
  /** Something may have changed that was too early to tell. */
  pending = false;

  constructor(wallClock: WallClock, emit: (notice: EngineNotice) => void) {
    this.#wallClock = wallClock;
    this.#emit = emit;
  }

  /** Another world is to be seen: its view needn't wait. */
  hurry(): void {
    this.#publishedAt = Number.NEGATIVE_INFINITY;
  }

  /** Another world has another history. */
  restart(): void {
    this.#historyRestart = true;
    this.hurry();
  }

  publish(history: World['history'], look: () => PublicView): void {
    const now = this.#wallClock.now();
    this.pending = now - this.#publishedAt < VIEW_MS;
    if (this.pending) return;
    const view = look();
    const diff = diffViews(this.#published, view) ?? {};
    const news = this.#newHistory(history);
    if (news) diff.history = news;
    if (Object.keys(diff).length === 0) return;
    this.#published = view;
    this.#publishedAt = now;
    this.#emit({ kind: 'view', diff });
  }

  #newHistory(history: World['history']) {
    const restart = this.#historyRestart;
    const newest = history.at(-1)?.id ?? -1;
    if (!restart && newest === this.#historySent) return null;
    let from = history.length;
    while (from > 0 && (restart || (history[from - 1]?.id ?? -1) > this.#historySent)) from--;
    const entries = history.slice(restart ? Math.max(0, history.length - HISTORY_FIRST) : from);
    this.#historySent = newest;
    this.#historyRestart = false;
    return { restart, entries };
  }
}
