import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { studentSeed } from '../../lab/format/variables';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import type { LabRegistryPort, LabSummary } from '../ports';
import type { Requests } from '../protocol';
import type { StoredData, WorldStore } from './world-store';

/** Foreign labs between visits: the store has their list and their files, beside the work done in each. */
export class ImportedLabs {
  constructor(
    readonly engine: Engine,
    readonly store: WorldStore,
  ) {}

  get #registry(): Promise<LabRegistryPort> {
    return (
      this.engine.labSession.catalogue.registry?.() ?? Promise.reject(new Error('this engine takes no other labs'))
    );
  }

  async #kept(): Promise<readonly LabSummary[]> {
    return (await whereStored(this.store.read('shelf'))) ?? [];
  }

  /** Lists what was kept, and opens the lab of the present world if it is among that. */
  async restore(): Promise<null> {
    const { engine, store } = this;
    const kept = await this.#kept();
    for (const summary of kept)
      (await this.#registry).list(summary, async () => (await store.read(`files/${summary.id}`)) ?? {});
    const { lab } = engine;
    if (lab !== null && engine.labSession.lab?.id !== lab && kept.some(({ id }) => id === lab))
      await engine.openLab(lab);
    engine.wake();
    return null;
  }

  /** Keeps a lab and opens it, as it was left if it was here before. One that can't begin changes nothing. */
  async add({ files, student }: Requests['lab.add']['params']): Promise<Requests['lab.add']['answer']> {
    const { engine } = this;
    const seed = student?.trim() ? studentSeed(student) : undefined;
    try {
      const lab = await this.#admit(files, async (id) => {
        const left = id === engine.lab ? engine : await engine.persistence.progress.find(id);
        return left ? null : (await engine.startWorlds.of(id, '', seed)).world;
      });
      await engine.openLab(lab);
      // Somebody else has worked at this computer: their world stays as a step to undo.
      if (seed !== undefined && (engine.world.lab?.seed ?? seed) !== seed) {
        const { world, start } = await engine.startWorlds.of(lab, '', seed);
        await engine.replace(world, 'reset', { start });
        engine.persistence.setExam(null);
      }
      return { lab, problems: [] };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { lab: null, problems: error.problems };
    }
  }

  /** `trial` gives a world to try the lab in; null: it has run here before. */
  async #admit(files: LabFiles, trial: (id: string) => Promise<World | null>): Promise<string> {
    const registry = await this.#registry;
    const before = this.engine.labSession.catalogue.labs;
    const summary = registry.add(files);
    const { id } = summary;
    try {
      const world = await trial(id);
      const { excesses } = await import('../../lab/prover/review');
      const problems = world ? await excesses((await registry.catalogue.load(id)).in(world), world) : [];
      if (problems.length > 0) throw new LabError(problems);
    } catch (error) {
      if (!before.some((lab) => lab.id === id)) registry.remove(id);
      throw error;
    }
    const others = (await this.#kept()).filter((lab) => lab.id !== id);
    const kept: Partial<StoredData> = { shelf: [...others, summary] };
    kept[`files/${id}`] = files;
    await whereStored(this.store.write(kept));
    return id;
  }

  /** Takes a lab off the list. The work in it stays, and is there when the same lab is opened again. */
  async remove(id: string): Promise<null> {
    const { engine, store } = this;
    const other = engine.labSession.catalogue.labs.find(({ id, world }) => !id.includes('@') && world !== 'empty');
    if (engine.lab === id && other) await engine.openLab(other.id);
    (await this.#registry).remove(id);
    await whereStored(store.write({ shelf: (await this.#kept()).filter((lab) => lab.id !== id) }));
    await whereStored(store.remove(`files/${id}`));
    engine.wake();
    return null;
  }

  /** A world for a file: its foreign lab goes with it. */
  async embedLab(world: World): Promise<World> {
    const { lab } = world;
    if (!lab?.id.includes('@') || this.engine.labSession.lab?.id !== lab.id) return world;
    return { ...world, lab: { ...lab, files: await (await this.#registry).catalogue.files(lab.id) } };
  }

  /** A world from a file, whose lab is kept. Throws LabError. */
  async extractLab(world: World): Promise<World> {
    if (!world.lab?.files) return world;
    const { files, ...progress } = world.lab;
    return { ...world, lab: { ...progress, id: await this.#admit(files, async () => null) } };
  }
}

/** In a browser without storage, or without room, a lab lasts for the visit: the saver says so. */
async function whereStored<R>(access: Promise<R>): Promise<R | null> {
  try {
    return await access;
  } catch (error) {
    if (error instanceof DOMException) return null;
    throw error;
  }
}
