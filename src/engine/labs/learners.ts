import { sittingOf } from '../../lab/format/sitting-key';
import { studentSeed } from '../../lab/format/variables';
import type { Engine } from '../engine';
import { slotOf } from '../persistence/lab-progress';
import { beginAttempt } from './attempt';

/**
 * Gives the open lab to the learner that a link or an LMS names. Another learner's work is put aside with its undo steps, and
 * comes back with their name. Work that has no owner yet is adopted, unless it has other values or `previous` names one.
 * Returns whether the world was exchanged.
 */
export async function changeLearner(engine: Engine, name: string, previous?: string): Promise<boolean> {
  const { persistence, lab } = engine;
  if (lab === null || sittingOf(lab) || name.trim() === '') return false;
  await persistence.restore(lab);
  const learner = studentSeed(name);
  const owner =
    previous === undefined ? (persistence.learner ?? engine.world.lab?.seed ?? learner) : studentSeed(previous);
  if (owner === learner) {
    persistence.claim(engine.world, learner);
    // `previous` overrules the stored owner.
    persistence.learner = learner;
    engine.wake();
    return false;
  }
  const saved = await persistence.progress.find(slotOf(lab, learner));
  const { world, start } = saved ? { world: saved.world } : await engine.startWorlds.of(lab, '', learner);
  const undo = saved?.undo ?? [];
  await engine.act(() => {
    persistence.switchLab(slotOf(lab, owner), { undo, redo: saved?.redo, exam: saved?.exam ?? null, learner });
    engine.install(world, start ? { start } : saved?.moment ? { from: saved.moment } : { world }, 'lab');
    engine.timeline.restoreCheckpoints(undo, world);
  });
  await engine.openLab(lab);
  persistence.progress.changeOwner(lab, owner, learner);
  if (start) beginAttempt(engine);
  await engine.save();
  return true;
}
