import type { World } from '../../world/world';
import type { Engine } from '../engine';
import { migrateStored } from '../persistence/migrate-stored';
import type { SandboxContents } from '../protocol';
import { hasSandboxWork } from './lab-switching';

/** Tells an undo step from the others, after a reload too. */
const markOf = ({ name, now, sequence }: World): string => `${name} ${now} ${sequence}`;

async function undoStepsOfSandbox({ lab, persistence }: Engine) {
  await persistence.restore(lab);
  return lab === null ? persistence.checkpoints.all : ((await persistence.progress.find(null))?.undo ?? []);
}

/** Describes the machines outside labs, whether they are open or a lab has put them aside. */
export async function sandboxContents(engine: Engine): Promise<SandboxContents> {
  const world = engine.lab === null ? engine.world : (await engine.persistence.progress.find(null))?.world;
  const newest = (await undoStepsOfSandbox(engine)).at(-1);

  return {
    world: world?.name ?? null,
    isOpen: engine.lab === null,
    hasWork: await hasSandboxWork(engine),
    hasChanges: newest !== undefined && newest.label !== 'reset',
  };
}

/** Installs `world` outside any lab. Returns the mark of the undo step that holds the sandbox it has replaced. */
export async function replaceSandbox(engine: Engine, world: World): Promise<string | null> {
  await engine.replace(world, 'reset');
  return replacedMarks(engine).at(-1) ?? null;
}

/** The marks of the replaced sandboxes that are still among the undo steps, oldest first. */
export const replacedMarks = ({ persistence }: Engine): string[] =>
  persistence.checkpoints.all.flatMap(({ label, world }) => (label === 'reset' ? markOf(world) : []));

/** Brings back a replaced sandbox, and keeps the present one as an undo step. Returns false if its step is gone. */
export async function bringBackSandbox(engine: Engine, mark: string): Promise<boolean> {
  const steps = await undoStepsOfSandbox(engine);
  const step = steps.findLast(({ label, world }) => label === 'reset' && markOf(world) === mark);
  if (!step) return false;

  const { world, patches } = await engine.act(() => engine.simulation.rewindTo(migrateStored(step)));
  await engine.replace(world, 'reset', step.moment ? { from: step.moment, patches } : { world });
  return true;
}
