import { notSimulated } from '../kernel/support';
import type { Language, Translated } from '../text/translated';
import type { World } from '../world/world';

/** Tells a terminal's user of the settings that have been reported as not simulated, and of commands that the simulator stopped. */
export class Notices {
  #unseenFrom: number;
  readonly #added: string[] = [];
  readonly #notes: Translated[] = [];

  constructor(world: World) {
    this.#unseenFrom = world.sequence;
  }

  add(message: string): void {
    this.#added.push(`quorate: ${message}\n`);
  }

  addNote(note: Translated): void {
    this.#notes.push(note);
  }

  /** The lines for the notes that programs have left since the last call. A page shows notes of its own instead. */
  takeNotes(language: Language): string {
    return [...new Set(this.#notes.splice(0).map((note) => `quorate: ${note[language]}\n`))].join('');
  }

  /** The lines for what has been reported since the last call. A setting that several nodes share gets one. */
  take({ history, sequence }: World): string {
    const unseen = history.slice(history.findLastIndex(({ id }) => id < this.#unseenFrom) + 1);
    this.#unseenFrom = sequence;
    const lines = unseen.flatMap((entry) =>
      entry.kind === 'setting.not-simulated'
        ? `quorate: ${notSimulated(entry.facts.what, entry.facts.alternative)}\n`
        : [],
    );
    return [...new Set([...this.#added.splice(0), ...lines])].join('');
  }
}
