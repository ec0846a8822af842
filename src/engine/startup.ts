import { beginCluster } from './clusters/switching';
import type { EngineContext } from './context';
import { replaceWorld, seedOf, switchLab } from './labs/lab-switching';
import type { LabPreview } from './labs/preview';
import { readStoredWork, recoverWork, type SavedWork, type StoredWork } from './persistence/saved-work';
import type { WorldStore } from './persistence/world-store';
import type { LabCatalogue, SimulationFactory } from './ports';
import type { StartAnswer, StartOrder } from './protocol';
import { linkedLab } from './steps/whereabouts';

interface Sources {
  readonly store: WorldStore;
  readonly labs: LabCatalogue;
  readonly factory: SimulationFactory;
  readonly preview?: (lab: string) => Promise<LabPreview | undefined>;
}

const FRESH: StartAnswer = { outcome: 'fresh', reason: null };

/** Installs the first world: the saved one, or a new one if there is none or `fresh` is set. */
export async function installFirstWorld(
  engine: EngineContext,
  { store, labs, factory, preview }: Sources,
  { lab, student, fresh, first = {} }: StartOrder,
): Promise<StartAnswer> {
  const { autosave, clusters, earlierSandbox, progress } = engine.persistence;
  // The first view needs them, or it would show completed labs as not started.
  const marksRead = progress.readMarks().catch(() => {});
  const stored = await readStoredWork(store).catch(() => null);
  if (!stored) autosave.suspend('no-storage');

  const { answer, saved } = openSaved(factory, stored);
  const resumed = fresh ? undefined : saved?.world;
  clusters.load(stored?.clusters ?? []);
  engine.persistence.continueJournal(stored?.journal.length ?? 0, saved?.updates);
  if (saved?.isCutShort) engine.reportFailure(new Error('the last saved commands are damaged, and were left out'));
  // An unreadable world must not be overwritten until the user has exported or discarded it.
  if (answer.outcome === 'broken') autosave.suspend('broken-world');
  // By default, the first lab that has machines. The lab that builds them is opened only on request.
  const firstLab = first.world ? null : (first.lab ?? labs.labs.find((each) => each.world !== 'empty')?.id);
  // Other links needn't wait for the marks.
  if (labs.labs.some(({ part }) => part && (part.id === lab || part.of === lab))) await marksRead;
  const linked = lab === null || lab === resumed?.lab?.id ? lab : linkedLab(labs.labs, progress.marks, lab);
  const wanted = linked ?? (resumed ? resumed.lab?.id : firstLab);
  const known = labs.labs.find(({ id }) => id === wanted)?.id ?? null;
  if (saved) {
    const { world, moment } = saved;
    if (!world.lab) clusters.select(stored?.log?.cluster ?? earlierSandbox.resume(world));
    engine.install(world, moment ? { from: moment } : { world });
  }
  if (resumed) {
    if (known !== null) await switchLab(engine, known, student);
  } else {
    // An embedded cluster may begin with a basic world such as `ready`, and a reset must return to it.
    if (first.world && !first.world.startsWith('after-')) engine.startWorlds.defaultWorld = first.world;
    const { world, start } = await engine.startWorlds.of(known, first.world, seedOf(student));
    if (!saved) engine.install(world, { start });
    else if (world.lab) await replaceWorld(engine, world, 'fresh', { start }, null);
    else await beginCluster(engine, { world, origin: { start } });
  }
  if (known !== null && 'start' in engine.timeline.log.branch.origin)
    engine.labSession.preview = (await preview?.(known))?.view;
  await marksRead;
  return saved && !resumed ? FRESH : answer;
}

/** `saved` is null if nothing was saved or the world is unreadable. */
function openSaved(
  factory: SimulationFactory,
  stored: StoredWork | null,
): { answer: StartAnswer; saved: SavedWork | null } {
  try {
    const saved = stored && recoverWork(stored, factory);
    return { answer: saved ? { outcome: 'resumed', reason: null } : FRESH, saved };
  } catch (error) {
    return {
      answer: { outcome: 'broken', reason: error instanceof Error ? error.message : String(error) },
      saved: null,
    };
  }
}
