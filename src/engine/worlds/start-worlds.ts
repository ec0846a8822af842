import type { World } from '../../world/world';
import type { LabCatalogue, LabPort, SimulationFactory } from '../ports';
import type { Start } from '../replay/input-log';

export interface StartOptions {
  readonly factory: SimulationFactory;
  readonly labs: LabCatalogue;
  /** Start world when no lab is open. */
  readonly world: string;
  readonly seed: () => number;
}

/** The worlds that labs begin in. Worlds are values: each is made once, and a reset only puts it in place again. */
export class StartWorlds {
  readonly #options: StartOptions;
  readonly #load: (lab: string) => Promise<LabPort>;
  readonly #made = new Map<string, { readonly world: World; readonly start: Start }>();

  constructor(options: StartOptions, load: (lab: string) => Promise<LabPort>) {
    this.#options = options;
    this.#load = load;
  }

  /** `name`: without a lab, the end of a chapter is a start of its own. `seed`: the student's, where it is known. */
  async of(lab: string | null, name = '', seed?: number): Promise<{ readonly world: World; readonly start: Start }> {
    const world = lab === null && name.startsWith('after-') ? name : this.#options.world;
    const key = lab ?? `/${world}`;
    const known = this.#made.get(key);
    if (known && (seed ?? known.start.seed) === known.start.seed) return known;
    const start = { lab, world, seed: seed ?? this.#options.seed() };
    const made = { world: await this.make(start), start };
    this.#made.set(key, made);
    return made;
  }

  async make({ lab, world, seed }: Start): Promise<World> {
    const { factory, labs } = this.#options;
    const summary = labs.labs.find(({ id }) => id === lab);
    if (!summary) return factory.fresh(world, seed);
    // Something has to be played first: another lab's solution, or what was typed before this one.
    if (summary.prepared)
      return (await factory.labStart(summary.id, seed)) ?? (await this.#load(summary.id)).start(seed);
    return { ...(await factory.fresh(summary.world, seed)), lab: { id: summary.id, reached: {} } };
  }
}
