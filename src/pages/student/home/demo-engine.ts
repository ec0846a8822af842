import { createStore } from 'zustand';
import type { FaultRequest } from '../../../engine/protocol';
import { applyDiff, EMPTY_VIEW, type PublicView, type ViewDiff } from '../../../engine/view';
import type { HistoryEntry } from '../../../world/history';
import { EngineLink } from '../../shared/state/link';
import { startWorker } from '../../shared/state/worker';

export interface DemoState {
  readonly view: PublicView;
  /** What has happened since the cluster was loaded. */
  readonly events: readonly HistoryEntry[];
  readonly isReady: boolean;
  readonly error: string | null;
}

export const LOADING: DemoState = { view: EMPTY_VIEW, events: [], isReady: false, error: null };

/** A second engine for the home page. Its worker has no access to the store, so it cannot touch anyone's work. */
export class DemoEngine {
  readonly state = createStore<DemoState>()(() => LOADING);
  readonly #worker = startWorker('demo');
  readonly #link = new EngineLink(this.#worker);
  /** Requests run in turn, so that the cluster that was asked for last is the one that stays. */
  #queue: Promise<unknown> = Promise.resolve();
  #isStarted = false;
  /** The world of the latest request, until it has arrived. */
  #awaited: string | null = null;

  constructor() {
    this.#worker.onCrash((error) => this.state.setState({ error }));
    this.#link.listen((notice) => {
      if (notice.kind === 'view') this.#receive(notice.diff);
      if (notice.kind === 'failure') this.state.setState({ error: notice.message });
    });
    this.#link.begin();
  }

  /** Replaces the cluster with the one that a stage builds. */
  load(stage: string): void {
    const world = `after-${stage}`;
    const isFirst = !this.#isStarted;
    this.#isStarted = true;
    this.#awaited = world;
    this.state.setState({ events: [], isReady: false });
    this.#enqueue(() =>
      isFirst
        ? this.#link.ask('start', { language: 'en', lab: null, fresh: false, first: { world } })
        : this.#link.ask('chapter.open', { chapter: stage }),
    );
  }

  inject(fault: FaultRequest): void {
    this.#enqueue(() => this.#link.ask('fault', fault));
  }

  stop(): void {
    this.#worker.terminate();
  }

  #enqueue(request: () => Promise<unknown>): void {
    this.#queue = this.#queue.then(request).catch((error: Error) => this.state.setState({ error: error.message }));
  }

  #receive(diff: ViewDiff): void {
    const before = this.state.getState();
    const view = applyDiff(before.view, diff);
    // The clock alone changes 20 times a second, and only whole seconds are shown.
    const isTick = diff.clock !== undefined && Object.keys(diff).length === 1;
    if (isTick && Math.floor(view.clock.now / 1000) === Math.floor(before.view.clock.now / 1000)) return;
    const { restart = false, entries = [] } = diff.history ?? {};
    if (restart && view.world === this.#awaited) this.#awaited = null;
    const isReady = this.#awaited === null;
    const events = restart || !isReady ? [] : entries.length > 0 ? [...before.events, ...entries] : before.events;
    this.state.setState({ view, events, isReady });
  }
}
