import { weakMemoize } from '../../kernel/memoize';
import type { CommandResult } from '../../shell/command';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import type { Lab, Trial } from '../format/model';
import { placed } from '../format/problem';
import { latchGoals } from '../grading/settle';
import { runTrial, type TrialResult } from '../grading/trial';

export type Failed = (step: ScriptStep, result: CommandResult) => unknown;

/** Runs a script's steps and returns the world before each and after the last. `failed` is called for failing commands. */
export async function play(
  lab: Lab,
  start: World,
  steps: readonly ScriptStep[],
  file = 'solution.sh',
  failed?: Failed,
): Promise<World[]> {
  const copy = new Sandbox(start).headless();
  const states = [start];
  for (const step of steps) {
    const result = await placed({ file, line: step.line }, () => copy.step(step));
    if (result.status !== 0) await failed?.(step, result);
    await latchGoals(lab, copy);
    states.push(copy.world);
  }
  return states;
}

const resultsOf = weakMemoize((world: World) => weakMemoize((trial: Trial) => runTrial(trial, world)));

/** The first trial that counts and fails. One that the `solved` world fails too notices nothing. */
export async function failedTrial(lab: Lab, world: World, solved?: World): Promise<TrialResult | undefined> {
  for (const trial of lab.exam.filter(({ weight }) => weight !== null)) {
    const result = await resultsOf(world)(trial);
    if (result.verdict === 'passed') continue;
    if (!solved || (await resultsOf(solved)(trial)).verdict === 'passed') return result;
  }
  return undefined;
}

const AFTERMATH_MS = 20_000;

/** The world once the cluster has acted on the last command. Goals may be met before that, so settling isn't enough. */
export async function aftermath(world: World): Promise<World> {
  const sandbox = new Sandbox(world);
  await sandbox.wait(AFTERMATH_MS);
  return sandbox.world;
}
