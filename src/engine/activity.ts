import type { World } from '../world/world';

const idOf = ({ lab, name }: World, cluster?: string): string =>
  lab ? `lab ${lab.id} ${lab.seed ?? ''}` : (cluster ?? `world ${name}`);

/** What the user works in: a lab with one set of values, or a cluster. It outlasts an undo and a new start. */
export class Activity {
  #id: string | undefined;
  #hasInput = false;

  /** Whether a line was entered since it was opened. Until then, no prompt needs to wait for a write. */
  get hasInput(): boolean {
    return this.#hasInput;
  }

  /** Called with each world that is installed. Returns the id of the activity that this begins, if any. */
  enter(world: World, cluster: string | undefined): string | null {
    const id = idOf(world, cluster);
    if (id === this.#id) return null;

    this.#id = id;
    this.#hasInput = false;
    return id;
  }

  noteKeys(data: string): void {
    this.#hasInput ||= /[\r\n]/.test(data);
  }
}
