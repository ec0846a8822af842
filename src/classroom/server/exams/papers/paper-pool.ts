import { weakMemoize } from '../../../../kernel/memoize';
import { RELEASE } from '../../../../kernel/release';
import type { LabFiles } from '../../../../lab/format/files';
import { ClassError } from '../../../live/protocol';
import type { Paper } from '../../../sittings/protocol';
import type { Sitting } from '../../../sittings/sitting';
import { digestOf } from '../../codes';
import type { DrawPaper, PaperOrder } from './draw-paper';
import { PaperCache } from './paper-cache';

/** A failure may be the computer's, so the paper is tried again after this time. */
const RETRY_MS = 60_000;

export const paperDigest = weakMemoize((paper: Paper) => digestOf(JSON.stringify(paper)).toString('hex'));

/** Another release sets the machines up differently, and grades from its own set-up. */
const cacheName = (digest: string, seed: number) => `${RELEASE}-${digest.slice(0, 24)}-${seed}`;
const nameOf = ({ paper, seed }: PaperOrder) => cacheName(paperDigest(paper), seed);

/** Draws papers in the background, first those that a student is waiting for. */
export class PaperPool {
  readonly #idle: DrawPaper[];
  readonly #cache: PaperCache;
  readonly #drawing = new Set<string>();
  readonly #failures = new Map<string, { readonly message: string; readonly at: number }>();
  readonly #waiting = new Set<{ readonly order: PaperOrder; wake(): void }>();
  #planned: readonly PaperOrder[] = [];

  /** Each of the `drawers` gets one order at a time. */
  constructor(drawers: readonly DrawPaper[], cache = new PaperCache()) {
    this.#idle = [...drawers];
    this.#cache = cache;
  }

  has(order: PaperOrder): boolean {
    return this.#cache.has(nameOf(order));
  }

  get(order: PaperOrder): LabFiles | undefined {
    return this.#cache.get(nameOf(order));
  }

  failureOf(order: PaperOrder): string | undefined {
    const failure = this.#failures.get(nameOf(order));
    return failure && performance.now() < failure.at + RETRY_MS ? failure.message : undefined;
  }

  /** Draws `orders`, and deletes all other papers but those of `sittings`. */
  plan(orders: readonly PaperOrder[], sittings: readonly Sitting[]): void {
    const inUse = sittings.map(({ paper, seed }) => cacheName(paper, seed));
    this.#cache.keepOnly(new Set([...orders.map(nameOf), ...inUse]));

    this.#planned = orders;
    this.#dispatch();
  }

  /** Resolves when the paper is drawn or has failed. Rejects with ClassError if it has failed before, or takes more than `ms`. */
  waitFor(order: PaperOrder, ms: number): Promise<void> {
    if (this.failureOf(order) !== undefined) return Promise.reject(new ClassError('no-paper'));

    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new ClassError('drawing')), Math.max(ms, 0));
      const wake = () => {
        clearTimeout(timer);
        resolve();
      };

      this.#waiting.add({ order, wake });
      this.#dispatch();
    });
  }

  #dispatch(): void {
    const urgent = [...this.#waiting].map(({ order }) => order);
    for (const order of [...urgent, ...this.#planned]) {
      if (this.has(order) || this.#drawing.has(nameOf(order)) || this.failureOf(order) !== undefined) continue;

      const drawer = this.#idle.pop();
      if (!drawer) return;
      void this.#draw(order, drawer);
    }
  }

  async #draw(order: PaperOrder, drawer: DrawPaper): Promise<void> {
    const name = nameOf(order);
    this.#drawing.add(name);
    await drawer(order).then(
      (files) => this.#cache.set(name, files),
      ({ message }: Error) => this.#failures.set(name, { message, at: performance.now() }),
    );
    this.#drawing.delete(name);
    this.#idle.push(drawer);

    for (const waiter of this.#waiting) {
      if (nameOf(waiter.order) !== name) continue;

      this.#waiting.delete(waiter);
      waiter.wake();
    }
    this.#dispatch();
  }
}
