import { isIdle } from '../analysis/facts/clusters';
import { entryOf } from '../kernel/records';
import { worldsDiffer } from '../lab/grading/world-difference';
import type { CommandResult } from '../shell/command';
import { Sandbox } from '../simulation/scripts/sandbox';
import { isDirective } from '../simulation/scripts/script';
import { MistakeError } from '../text/mistake';
import type { World } from '../world/world';
import type { Step } from './script-text';

export const TIMED_OUT = 124;
const UNREACHABLE = 255;

export interface Outcome extends CommandResult {
  readonly world: World;
  /** The exit status of each line of its input, if the program has a shell of its own, as targetcli has. */
  readonly inputStatuses?: readonly number[];
}

/** Runs one step in a copy of the world. If the machine is down or the step never ends, it fails and changes nothing. */
export async function runStep(world: World, step: Step): Promise<Outcome> {
  const refused = (status: number, stderr: string) => ({ world, status, stdout: '', stderr });
  if (!isDirective(step)) {
    const power = entryOf(world.machines, step.machine)?.power;
    if (!power) return refused(UNREACHABLE, `there is no machine ${step.machine}`);
    if (power !== 'running') return refused(UNREACHABLE, `${step.machine} is not running`);
  }

  const copy = new Sandbox(world).headless();
  const inputStatuses: number[] = [];
  copy.processes.onSubcommand = () => (status) => void inputStatuses.push(status);
  try {
    const result = await copy.step(step);
    return { ...result, inputStatuses, world: result.status === TIMED_OUT ? world : copy.world };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return refused(TIMED_OUT, error.mistake.message.en);
  }
}

/** Returns the world after `millis` without any input. */
export async function afterIdling(world: World, millis: number): Promise<World> {
  const copy = new Sandbox(world);
  await copy.wait(millis);
  return copy.world;
}

/** Whether a step has changed more than the time that it took would have. */
export const hasEffect = async (before: World, after: World, command?: string): Promise<boolean> =>
  after !== before && worldsDiffer(after, await afterIdling(before, after.now - before.now), command);

const POLL_MS = 5_000;
const REST_MAX_MS = 120_000;

/** The world once its clusters have acted on the last command, or after two minutes. */
export async function atRest(world: World): Promise<World> {
  const copy = new Sandbox(world);
  while (!isIdle(copy.world) && copy.world.now < world.now + REST_MAX_MS) await copy.wait(POLL_MS);
  return copy.world;
}
