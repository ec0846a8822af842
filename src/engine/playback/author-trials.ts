import type { Lab } from '../../lab/format/model';
import { latchGoals, settle } from '../../lab/grading/settle';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { Engine } from '../engine';
import { boardOfTrial } from './tile-replays';

const solved = new WeakMap<Lab, Promise<World | null>>();

/** The outage in ms that a tile would tell of with the author's solution. Null if there is no solution, or no outage. */
export async function authorOutage(engine: Engine, id: string): Promise<number | null> {
  const { lab: open, world } = engine;
  const registry = await engine.labSession.catalogue.registry?.();
  if (!registry || open === null) return null;
  const lab = (await registry.catalogue.load(open)).variantFor(world);

  const trial = engine.persistence.exam?.tiles?.find((tile) => tile.id === id)?.played;
  if (trial === undefined) return null;

  if (!solved.has(lab)) solved.set(lab, solve(engine, open, lab, world.lab?.seed));
  const end = await solved.get(lab);
  if (!end) return null;

  const { tiles } = await boardOfTrial(lab, trial, end);
  // A tile with its trial's id stands for the whole trial.
  const outages = tiles.filter((tile) => id === trial || tile.id === id).flatMap(({ outageMs }) => outageMs ?? []);

  return outages.length > 0 ? Math.max(...outages) : null;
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
