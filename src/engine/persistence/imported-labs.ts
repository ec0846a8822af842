import { labOfStudent } from '../../drills/student-lab';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { sittingOf } from '../../lab/format/sitting-key';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import { seedOf } from '../labs/lab-switching';
import { changeLearner } from '../labs/learners';
import type { LabRegistryPort, LabSummary, SittingTerms } from '../ports';
import type { Requests } from '../protocol';
import type { StoredData, WorldStore } from './world-store';

/** Stores imported labs between visits: their list (under the key `shelf`) and each lab's files. */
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

  async #storedLabs(): Promise<readonly LabSummary[]> {
    return (await ignoreStorageError(this.store.read('shelf'))) ?? [];
  }

  /** Makes the stored labs known to the engine. The page asks for that only after its first screen, so a link comes earlier. */
  async list(): Promise<readonly LabSummary[]> {
    const stored = await this.#storedLabs();
    for (const summary of stored)
      (await this.#registry).list(summary, async () => (await this.store.read(`files/${summary.id}`)) ?? {});
    return stored;
  }

  /** Lists the stored labs, and opens the current world's lab if it is one of them. */
  async restore(): Promise<null> {
    const { engine } = this;
    const stored = await this.list();
    const { lab } = engine;
    if (lab !== null && engine.labSession.lab?.id !== lab && stored.some(({ id }) => id === lab))
      await engine.openLab(lab);
    engine.wake();
    return null;
  }

  /** Stores a lab and opens it, resuming any earlier work in it or in another version of it. A lab that can't start changes nothing. */
  async add({ files, student }: Requests['lab.add']['params']): Promise<Requests['lab.add']['answer']> {
    const { engine } = this;
    const seed = seedOf(student);
    const used = (await this.list()).map(({ id }) => id);
    try {
      const lab = await this.#register(await labOfStudent(files, seed), async (id) => {
        const existing = id === engine.lab ? engine : await engine.persistence.progress.find(id);
        return existing ? null : (await engine.startWorlds.of(id, '', seed)).world;
      });
      const stem = lab.slice(0, lab.indexOf('@') + 1);
      const others = used.filter((id) => id !== lab && id.startsWith(stem) && !sittingOf(id));
      if (others.length > 0) {
        await (await import('../portfolio/carry-over')).carryOver(engine, lab, others, seed);
        for (const id of [lab, ...others])
          engine.persistence.progress.amend(id, { isEarlier: id !== lab || undefined });
      }
      await engine.openLab(lab);
      return { lab, problems: [], ...((await changeLearner(engine, student ?? '')) && { isOtherLearner: true }) };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { lab: null, problems: error.problems };
    }
  }

  /** Stores a lab that has run elsewhere, without opening it, and returns its id. Throws LabError. */
  keep(files: LabFiles, sitting?: SittingTerms): Promise<string> {
    return this.#register(files, async () => null, sitting);
  }

  /** Validates and stores a lab. `testWorld` returns a world to test it in, or null if it has run here before. */
  async #register(
    files: LabFiles,
    testWorld: (id: string) => Promise<World | null>,
    sitting?: SittingTerms,
  ): Promise<string> {
    const registry = await this.#registry;
    const before = this.engine.labSession.catalogue.labs;
    const summary = await registry.add(files, sitting);
    const { id } = summary;
    try {
      const world = await testWorld(id);
      const { excesses } = await import('../../lab/prover/review');
      const problems = world ? await excesses((await registry.catalogue.load(id)).variantFor(world), world) : [];
      if (problems.length > 0) throw new LabError(problems);
    } catch (error) {
      if (!before.some((lab) => lab.id === id)) registry.remove(id);
      throw error;
    }
    const others = (await this.#storedLabs()).filter((lab) => lab.id !== id);
    const stored: Partial<StoredData> = { shelf: [...others, summary] };
    stored[`files/${id}`] = files;
    await ignoreStorageError(this.store.write(stored));
    return id;
  }

  /** Removes a lab from the list. The work in it is kept, in case the same lab is imported again. */
  async remove(id: string): Promise<null> {
    const { engine, store } = this;
    const other = engine.labSession.catalogue.labs.find(({ id, world }) => !id.includes('@') && world !== 'empty');
    if (engine.lab === id && other) await engine.openLab(other.id);
    (await this.#registry).remove(id);
    await ignoreStorageError(store.write({ shelf: (await this.#storedLabs()).filter((lab) => lab.id !== id) }));
    await ignoreStorageError(store.remove(`files/${id}`));
    engine.wake();
    return null;
  }

  /** Embeds an imported lab's files in a world that is being exported. */
  async embedLab(world: World): Promise<World> {
    const { lab } = world;
    if (!lab?.id.includes('@') || !this.engine.labSession.catalogue.labs.some(({ id }) => id === lab.id)) return world;
    return { ...world, lab: { ...lab, files: await (await this.#registry).catalogue.files(lab.id) } };
  }

  /** Imports the lab embedded in a world, and returns the world without it. Throws LabError. */
  async extractLab(world: World): Promise<World> {
    if (!world.lab?.files) return world;
    const { files, ...progress } = world.lab;
    return { ...world, lab: { ...progress, id: await this.keep(files) } };
  }
}

/** Without storage or quota, a lab lasts only for this visit. Autosave already reports that to the user. */
export async function ignoreStorageError<R>(access: Promise<R>): Promise<R | null> {
  try {
    return await access;
  } catch (error) {
    if (error instanceof DOMException) return null;
    throw error;
  }
}
