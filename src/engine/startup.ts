import type { World } from '../world/world';
import type { EngineContext } from './context';
import { seedOf, switchLab } from './labs/lab-switching';
import type { LabPreview } from './labs/preview';
import type { WorldStore } from './persistence/world-store';
import type { LabCatalogue, SimulationFactory } from './ports';
import type { StartAnswer, StartOrder } from './protocol';

interface Sources {
  readonly store: WorldStore;
  readonly labs: LabCatalogue;
  readonly factory: SimulationFactory;
  readonly preview?: (lab: string) => Promise<LabPreview | undefined>;
}

const FRESH: StartAnswer = { outcome: 'fresh', reason: null };

/**
 * Installs the first world: the saved one, or a new one if there is none or `fresh` is set. Also returns
 * the saved text, so that a later change by another tab can be detected.
 */
export async function installFirstWorld(
  engine: EngineContext,
  { store, labs, factory, preview }: Sources,
  { lab, student, fresh, first = {} }: StartOrder,
): Promise<{ answer: StartAnswer; saved: string | null }> {
  const { autosave, checkpoints, progress } = engine.persistence;
  let saved: string | null = null;
  const storedLog = store.read('way').catch(() => null);
  // The first view needs them, or it would show completed labs as not started.
  const marksRead = progress.readMarks().catch(() => {});
  try {
    saved = await store.read('current');
  } catch {
    autosave.suspend('no-storage');
  }
  let { answer, world } = parseSaved(factory, saved);
  // An unreadable world must not be overwritten until the user has exported or discarded it.
  if (answer.outcome === 'broken') autosave.suspend('broken-world');
  if (fresh && world) {
    checkpoints.push('fresh', world);
    [answer, world] = [FRESH, null];
  }
  // By default, the first lab that has machines. The lab that builds them is opened only on request.
  const firstLab = first.world ? null : (first.lab ?? labs.labs.find((each) => each.world !== 'empty')?.id);
  const wanted = lab ?? (world ? world.lab?.id : firstLab);
  const known = labs.labs.find(({ id }) => id === wanted)?.id ?? null;
  if (world) {
    engine.install(world, { world });
    autosave.markStored(engine.world);
    // The first prompt doesn't wait for the input log. It is attached when it arrives.
    const { branch } = engine.timeline.log;
    void storedLog.then((log) => {
      if (log && log.length === saved?.length) branch.origin = { from: log.moment };
    });
    if (known !== null) await switchLab(engine, known, student);
  } else {
    const { world, start } = await engine.startWorlds.of(known, first.world, seedOf(student));
    engine.install(world, { start });
  }
  if (known !== null && 'start' in engine.timeline.log.branch.origin)
    engine.labSession.preview = (await preview?.(known))?.view;
  await marksRead;
  return { answer, saved };
}

/** Parses a saved world. The world is null if nothing was saved or the text is unreadable. */
export function parseSaved(
  factory: SimulationFactory,
  saved: string | null,
): { answer: StartAnswer; world: World | null } {
  if (saved === null) return { answer: FRESH, world: null };
  try {
    return { answer: { outcome: 'resumed', reason: null }, world: factory.parse(saved) };
  } catch (error) {
    return {
      answer: { outcome: 'broken', reason: error instanceof Error ? error.message : String(error) },
      world: null,
    };
  }
}
