import type { CommandResult } from '../../shell/command';
import type { Simulation } from '../simulation';
import { performDirective } from './perform-directive';
import { isCommand, type Step } from './steps';

const LIMIT_MS = 1_800_000;

/** Performs one step, and returns the command's result on each machine. */
export async function perform(simulation: Simulation, step: Step): Promise<CommandResult[]> {
  const results: CommandResult[] = [];
  if (isCommand(step)) {
    for (const machine of step.machines)
      results.push(await simulation.command(machine, step.command, { limit: LIMIT_MS }));
  } else {
    const problem = await performDirective(simulation, step);
    if (problem !== null) throw new Error(problem);
  }
  return results;
}

/** Performs steps under `set -e`, and throws if any fails. */
export async function mustPerform(simulation: Simulation, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    const strict = isCommand(step) ? { ...step, command: `set -e\n${step.command}` } : step;
    const failed = (await perform(simulation, strict)).find(({ status }) => status !== 0);
    if (failed) throw new Error(`${JSON.stringify(step)}: status ${failed.status}: ${failed.stderr || failed.stdout}`);
  }
}

export const outputOf = ({ stdout, stderr }: CommandResult) => (stdout + stderr).replace(/^\n+|\s+$/g, '');
