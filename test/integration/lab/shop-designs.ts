/** The designs of keep-shop-open, and what its customers make of them. */
import { readFileSync } from 'node:fs';
import { labCatalogue } from '../../../src/cli/labs';
import { settledWorld } from '../../../src/lab/grading/exam';
import { attemptTrial } from '../../../src/lab/grading/trial';
import { play } from '../../../src/lab/prover/play';
import { expandRanges, parseScript, type ScriptStep } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

export const shop = await labCatalogue().load('keep-shop-open');
export const start = await shop.start(1);

export const stepsOf = (script: string): ScriptStep[] => expandRanges(parseScript(script));

/** One of the lab's scripts, as far as the end of a `# Stage:`. */
export function scriptOf(file: string, lastStage?: string): string {
  const stages = readFileSync(`labs/keep-shop-open/${file}`, 'utf8').split(/^(?=# Stage: )/m);
  if (lastStage === undefined) return stages.join('');

  const last = stages.findIndex((stage) => stage.startsWith(`# Stage: ${lastStage}\n`));
  if (last < 0) throw new Error(`${file} has no stage ${lastStage}`);
  return stages.slice(0, last + 1).join('');
}

/** Rejects if a command fails, since a design that was never built would fail its disasters for the wrong reason. */
export async function built(script: string, from = start): Promise<World> {
  const worlds = await play(shop.lab, from, stepsOf(script), 'design', ({ command }, { stderr }) => {
    throw new Error(`${command}: ${stderr}`);
  });
  return worlds.at(-1) ?? from;
}

const DISASTERS = shop.lab.exam.map(({ id }) => id);

/** The disasters that get a cross. One without a verdict says so, since a design should fail for its own weakness. */
export async function failedDisasters(world: World, among: readonly string[] = DISASTERS): Promise<string[]> {
  const settled = await settledWorld(shop.lab, world);
  const failed: string[] = [];

  for (const trial of shop.lab.exam.filter(({ id }) => among.includes(id))) {
    const { result, isUnjudged } = await attemptTrial(trial, settled);
    if (result.verdict !== 'passed') failed.push(isUnjudged ? `${trial.id} has no verdict` : trial.id);
  }

  return failed;
}
