import { fingerprint } from '../../engine/replay/fingerprint';
import type { ClassClient } from '../live/client';
import { ClassError, type ClassProblem } from '../live/protocol';
import type { Part } from './parts';

interface Addressed {
  /** The student's id. Several students may take turns at one browser. */
  readonly sender: string;
  /** A later item with the same slot makes this one unnecessary. */
  readonly slot?: string;
}

interface UnsentResult extends Addressed {
  readonly text: string;
  /** Absent if the student handed it in. */
  readonly rank?: number;
}

interface UnsentPart extends Addressed {
  readonly part: Part;
  readonly content: string | Uint8Array;
}

export type Unsent = UnsentResult | UnsentPart;

/** Keeps items beyond the tab. A key never gets other content, so tabs can share the storage. */
export interface OutboxStorage {
  all(): Promise<Unsent[]>;
  put(key: string, item: Unsent): Promise<unknown>;
  delete(key: string): Promise<unknown>;
}

/** These concern one item. Repeating it soon would use up the student's allowance. */
const REFUSALS: readonly ClassProblem[] = ['too-large', 'proxy-limit', 'quota', 'invalid', 'other-student'];
const REFUSED_RETRY_MS = 60_000;

const keyOf = (item: Unsent) => ('text' in item ? fingerprint(item.text) : `${item.part.device} ${item.part.sequence}`);

/** Results go first, so that the live view is not ahead of the gradebook. A run needs its earlier steps. The large work file goes last. */
const TURNS = ['result', 'earlier', 'run', 'work'];
const turnOf = (item: Unsent) => TURNS.indexOf('text' in item ? 'result' : item.part.kind);

/** What the class server has not confirmed. An item leaves only when it is confirmed or superseded. */
export class Outbox {
  readonly #storage: OutboxStorage;
  readonly #onChange: (items: readonly Unsent[]) => void;
  readonly #items = new Map<string, Unsent>();
  readonly #held = new WeakMap<Unsent, { readonly until: number; readonly refusal?: ClassError }>();

  constructor(storage: OutboxStorage, onChange: (items: readonly Unsent[]) => void = () => {}) {
    this.#storage = storage;
    this.#onChange = onChange;
  }

  itemsOf(sender: string): Unsent[] {
    return [...this.#items.values()].filter((item) => item.sender === sender);
  }

  async load(): Promise<void> {
    for (const item of await this.#storage.all()) this.#items.set(keyOf(item), item);
    this.#onChange([...this.#items.values()]);
  }

  /** A delay gives a later item the chance to take the slot. */
  async add(item: Unsent, delayMs = 0): Promise<void> {
    const key = keyOf(item);
    const outdated = this.itemsOf(item.sender).filter(
      (old) => old.slot && old.slot === item.slot && keyOf(old) !== key,
    );

    await this.#storage.put(key, item);
    if (delayMs > 0) this.#held.set(item, { until: Date.now() + delayMs });
    this.#items.set(key, item);
    this.#onChange([...this.#items.values()]);

    for (const old of outdated) await this.#remove(old);
  }

  /** During a pause, only what the student handed in is sent. Rejects with ClassError while anything is refused. */
  async send(sender: string, server: ClassClient, isPaused: () => boolean): Promise<void> {
    for (let item = this.#next(sender, isPaused()); item; item = this.#next(sender, isPaused())) {
      try {
        await ('text' in item ? server.handIn(item.text, item.rank) : server.savePart(item.part, item.content));
        await this.#remove(item);
      } catch (error) {
        if (!(error instanceof ClassError && REFUSALS.includes(error.problem))) throw error;
        this.#held.set(item, { until: Date.now() + REFUSED_RETRY_MS, refusal: error });
      }
    }

    const [refusal] = this.itemsOf(sender).flatMap((item) => this.#held.get(item)?.refusal ?? []);
    if (refusal) throw refusal;
  }

  #next(sender: string, isPaused: boolean): Unsent | undefined {
    return this.itemsOf(sender)
      .filter((item) => !isPaused || ('text' in item && item.rank === undefined))
      .filter((item) => Date.now() >= (this.#held.get(item)?.until ?? 0))
      .sort((a, b) => turnOf(a) - turnOf(b))[0];
  }

  async #remove(item: Unsent): Promise<void> {
    this.#items.delete(keyOf(item));
    this.#onChange([...this.#items.values()]);
    await this.#storage.delete(keyOf(item));
  }
}
