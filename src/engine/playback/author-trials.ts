import type { Lab } from '../../lab/format/model';
import { latchGoals, settle } from '../../lab/grading/settle';
import { attemptTrial } from '../../lab/grading/trial';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { Engine } from '../engine';
import type { Moments } from './playback';

const solved = new WeakMap<Lab, Promise<World | null>>();

/** One trial of the open lab, run on its author's solution. Null if the lab comes without one, or that fails the trial. */
export async function authorTrial(engine: Engine, id: string): Promise<Moments | null> {
  const { lab: open, world } = engine;
  const registry = await engine.labSession.catalogue.registry?.();
  if (!registry || open === null) return null;
  const lab = (await registry.catalogue.load(open)).variantFor(world);
  const trial = lab.exam.find((each) => each.id === id);
  if (!solved.has(lab)) solved.set(lab, solve(engine, open, lab, world.lab?.seed));
  const end = await solved.get(lab);
  const attempt = trial && end && (await attemptTrial(trial, end));
  return attempt?.result.verdict === 'passed' ? attempt.moments : null;
}

async function solve(engine: Engine, id: string, lab: Lab, seed: number | undefined): Promise<World | null> {
  const [solution] = lab.solutions;
  if (!solution || lab.isStudentEdition) return null;
  // A solution is written for the course's tools, unless the lab prescribes others.
  const sandbox = new Sandbox((await engine.startWorlds.of(id, '', seed, 'course')).world).headless();
  sandbox.runtime.pause = inSlices(engine.options.wallClock);
  for (const step of solution.steps) {
    await sandbox.step(step);
    await latchGoals(lab, sandbox);
  }
  return settle(lab, sandbox.world);
}
