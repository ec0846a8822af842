import type { EngineContext } from '../context';
import type { WorldStore } from './world-store';
import type { WriteLock } from './write-lock';

/** Passes the work from one tab's engine to another's. Without a lock, the engine may always write. */
export class HandOver {
  /** Set once another tab has asked for the work. It resolves to whether that tab gets it. */
  outcome: Promise<boolean> | undefined;
  readonly #engine: EngineContext;
  readonly #store: WorldStore;
  readonly #lock: WriteLock | undefined;

  constructor(engine: EngineContext, store: WorldStore, lock?: WriteLock) {
    this.#engine = engine;
    this.#store = store;
    this.#lock = lock;
  }

  /** Resolves once this tab has the work. */
  async acquire(): Promise<void> {
    if (!this.#lock) return;

    await this.#lock.acquire(() => void this.#announceWaiting());
    this.#engine.options.emit({ kind: 'tab', state: 'active' });
  }

  /** Answers other tabs from now on. */
  serve(onHandedOver: () => void): void {
    this.#lock?.serve(async () => {
      this.outcome = this.#stopWriting();
      if (!(await this.outcome)) {
        this.outcome = undefined;
        return false;
      }

      this.#engine.options.emit({ kind: 'tab', state: 'handed-over' });
      onHandedOver();
      return true;
    });
  }

  async #announceWaiting(): Promise<void> {
    const { options, labSession } = this.#engine;
    options.emit({ kind: 'tab', state: 'waiting' });

    const [marks, imported] = await Promise.all([this.#store.read('marks'), this.#store.read('shelf')]).catch(() => []);
    const labs = [...labSession.catalogue.labs, ...(imported ?? [])];
    options.emit({ kind: 'tab.progress', progress: { labs, marks: marks ?? {} } });
  }

  /** Saves the work first. False if this tab has work that it can't save. */
  async #stopWriting(): Promise<boolean> {
    const { persistence, lab } = this.#engine;
    const { autosave } = persistence;
    const canSave = () => autosave.view.reason === null && !autosave.view.editors?.includes(null);

    if (canSave()) await persistence.flush(lab);
    if (!canSave()) return false;

    autosave.suspend('other-tab');
    await autosave.settled();
    return true;
  }
}
