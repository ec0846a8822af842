import { sceneViewOf } from '../../../../src/engine/feeds/scene-view';
import type { PublicView } from '../../../../src/engine/view';
import { attemptTrial, type TriedTrial } from '../../../../src/lab/grading/trial';
import { play } from '../../../../src/lab/prover/play';
import { familyLoader } from '../../../../src/simulation/families';
import { Sandbox } from '../../../../src/simulation/scripts/sandbox';
import { expandRanges, parseScript } from '../../../../src/simulation/scripts/script';
import type { World } from '../../../../src/world/world';
import { courseLab } from '../../changes/attempt';
import { expectWellPlaced } from './placed';
import { expectAsPrinted } from './printed';

/** How many moments of a trial are looked at. */
const MOMENTS = 4;

export async function viewOf(world: World): Promise<PublicView> {
  await familyLoader.missing(world);
  return sceneViewOf(world);
}

export async function after(world: World, script: string): Promise<World> {
  const sandbox = new Sandbox(world).headless();
  for (const step of expandRanges(parseScript(script))) await sandbox.step(step);
  return sandbox.world;
}

/** Checks each of the worlds in which the storage has changed. Gives how many that were. */
export async function checkWorlds(worlds: readonly World[]): Promise<number> {
  const seen = new Set<string>();

  for (const world of worlds) {
    const view = await viewOf(world);
    const state = JSON.stringify([view.storage, view.disks.map(({ keys }) => keys)]);
    if (view.disks.length === 0 || seen.has(state)) continue;

    seen.add(state);
    expectWellPlaced(view);
    await expectAsPrinted(view, world);
  }
  return seen.size;
}

export async function solutionOf(id: string): Promise<World[]> {
  const { lab, start } = await courseLab(id);
  const variant = lab.variant(1);
  return play(variant, start, variant.solutions[0]?.steps ?? []);
}

/** A few moments of a run, with its last. */
const sampleOf = (moments: readonly World[]): World[] =>
  moments.filter((_, at) => (moments.length - 1 - at) % Math.ceil(moments.length / MOMENTS) === 0);

/** Moments of every trial of the lab's test. Of a promise's trials, those are the worst of each kind. */
export async function faultsIn(id: string, solved: World): Promise<World[]> {
  const { lab } = await courseLab(id);
  const worlds: World[] = [];

  for (const trial of lab.variant(1).exam) {
    const progress = (tried?: TriedTrial) => void worlds.push(...sampleOf(tried?.moments ?? []));
    const { moments } = await attemptTrial(trial, solved, { progress });
    worlds.push(...sampleOf(moments));
  }
  return worlds;
}

/** The ends of two wrong attempts, and moments of the first trial that each fails. */
export async function mistakesIn(id: string): Promise<World[]> {
  const { lab, start } = await courseLab(id);
  const variant = lab.variant(1);
  const worlds: World[] = [];

  for (const { steps } of variant.nearMisses.slice(0, 2)) {
    const end = (await play(variant, start, steps)).at(-1) ?? start;
    worlds.push(end);

    for (const trial of variant.exam) {
      const { result, moments } = await attemptTrial(trial, end);
      if (result.verdict === 'passed') continue;

      worlds.push(...sampleOf(moments));
      break;
    }
  }
  return worlds;
}
