import { withLabelEnforcement } from '../../kernel/label-enforcement';
import { toolsField } from '../../kernel/tool-set';
import { hashText } from '../../network/addresses';
import { withToolSet } from '../../simulation/tool-set';
import type { OwnSite } from '../../world/own-site';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { LabCatalogue, LabPort, SimulationFactory } from '../ports';
import type { Start } from '../replay/input-log';
import { OWN_SITE_PREFIX } from './own-site-name';

export interface StartOptions {
  readonly factory: SimulationFactory;
  readonly labs: LabCatalogue;
  /** Name of the start world when no lab is open. */
  readonly world: string;
  readonly seed: () => number;
  /** Reports on a set-up that takes a while. */
  readonly onProgress?: (done: number, of: number) => void;
}

/** Builds and caches start worlds. They are immutable, so a reset reuses the cached one. */
export class StartWorlds {
  /** The tool set that the user has chosen for new starts. */
  tools: ToolSetName = 'course';
  /** The start world outside labs, unless a chapter's end is asked for. */
  defaultWorld: string;
  /** A lab's start world that is being built before anybody has asked for it. */
  ahead?: { readonly lab: string; readonly seed: number; readonly world: Promise<World> };
  readonly #options: StartOptions;
  readonly #load: (lab: string) => Promise<LabPort>;
  readonly #made = new Map<string, { readonly world: World; readonly start: Start }>();

  constructor(options: StartOptions, load: (lab: string) => Promise<LabPort>) {
    this.#options = options;
    this.#load = load;
    this.defaultWorld = options.world;
  }

  /**
   * The start world of a lab or, without one, of `name` if that is a chapter's end. `seed` is the student's, if known.
   */
  async of(
    lab: string | null,
    name = '',
    seed?: number,
    chosen = this.tools,
  ): Promise<{ readonly world: World; readonly start: Start }> {
    const world = lab === null && name.startsWith('after-') ? name : this.defaultWorld;
    const summary = this.#options.labs.labs.find(({ id }) => id === lab);
    const tools = summary?.tools ?? chosen;
    const key = `${tools} ${lab ?? `/${world}`}`;
    const known = this.#made.get(key);
    if (known && (seed ?? known.start.seed) === known.start.seed) return known;
    const start = {
      lab,
      world,
      seed: seed ?? (this.ahead?.lab === lab ? this.ahead.seed : this.#options.seed()),
      ...toolsField(tools),
      ...summary?.origin,
    };
    const made = { world: await this.make(start), start };
    this.#made.set(key, made);
    return made;
  }

  /** The start of the user's own machines. Throws LabError. */
  async ofSite(site: OwnSite, tools = this.tools): Promise<{ readonly world: World; readonly start: Start }> {
    const name = OWN_SITE_PREFIX + hashText(JSON.stringify(site)).toString(36);
    const start = { lab: null, world: name, site, seed: this.#options.seed(), ...toolsField(tools) };
    return { world: await this.make(start), start };
  }

  async make(start: Start): Promise<World> {
    return withToolSet(await this.#prepare(start), start.tools);
  }

  async #prepare({ lab, world, site, seed }: Start): Promise<World> {
    if (this.ahead?.lab === lab && this.ahead.seed === seed) return this.ahead.world;
    const { factory, labs, onProgress } = this.#options;
    const summary = labs.labs.find(({ id }) => id === lab);
    if (site && lab === null) return (await import('./own-site')).ownSiteWorld(world, site, seed, { onProgress });
    if (!summary) return factory.fresh(world, seed);
    // The world needs preparation: another lab's solution, or a set-up script.
    if (summary.prepared)
      return (await factory.labStart(summary.id, seed)) ?? (await this.#load(summary.id)).start(seed, onProgress);
    const start = withLabelEnforcement(await factory.fresh(summary.world, seed), summary.enforcesLabels ?? false);
    return { ...start, lab: { id: summary.id, reached: {} } };
  }
}
