import { entryOf } from '../../kernel/records';
import type { Resumption } from '../../shell/resumption';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

interface Kept {
  readonly machine: string;
  readonly boot: number;
  readonly resumption: Resumption;
}

/** What each of the page's terminals goes on with after an undo or a redo, by its id. */
export class Resumptions {
  readonly #kept = new Map<number, Kept>();
  /** Watchers that ended with their machine. Undoing the fault brings them back. */
  readonly #lost = new Map<number, Kept>();

  note(terminal: number, { name, boot }: Machine, resumption: Resumption | undefined): void {
    if (resumption) this.#kept.set(terminal, { machine: name, boot, resumption });
    else this.#kept.delete(terminal);
  }

  /** The terminal's machine has stopped. */
  lose(terminal: number): void {
    const kept = this.#kept.get(terminal);
    this.#kept.delete(terminal);
    if (kept?.resumption.watcher) this.#lost.set(terminal, kept);
  }

  forget(terminal: number): void {
    this.#kept.delete(terminal);
    this.#lost.delete(terminal);
  }

  of(terminal: number, machine: string): Resumption | undefined {
    const kept = this.#kept.get(terminal);
    return kept?.machine === machine ? kept.resumption : undefined;
  }

  /** Prepares for the shells of another world. */
  moveTo({ machines }: World): void {
    for (const [terminal, lost] of this.#lost) {
      if (entryOf(machines, lost.machine)?.boot !== lost.boot) continue;

      this.#lost.delete(terminal);
      if (!this.#kept.get(terminal)?.resumption.watcher) this.#kept.set(terminal, lost);
    }
    for (const [terminal, { machine }] of this.#kept)
      if (entryOf(machines, machine)?.power !== 'running') this.lose(terminal);
  }
}
