import type { Fault } from '../../faults/fault';
import { injectFault } from '../../faults/inject';
import type { CommandResult } from '../../shell/command';
import type { Simulation } from '../simulation';
import type { Step } from './steps';

/** Splits affect only this network. Fence devices use another one, so they keep working. */
const CLUSTER_NETWORK = 'internal';
const LIMIT_MS = 1_800_000;

/** Performs one step, and returns the command's result on each machine. */
export async function perform(simulation: Simulation, step: Step): Promise<CommandResult[]> {
  const results: CommandResult[] = [];
  if (step.kind === 'wait') await simulation.runtime.run(simulation.world.now + step.seconds * 1000);
  else if (step.kind !== 'type') {
    const fault: Fault =
      step.kind === 'split'
        ? { kind: 'split', network: CLUSTER_NETWORK, island: [...step.island] }
        : { kind: 'power', machine: step.machine, action: 'crash' };
    const problem = simulation.runtime.transact((world) => injectFault(world, fault));
    if (problem !== null) throw new Error(problem);
  } else {
    for (const machine of step.machines)
      results.push(await simulation.command(machine, step.command, { limit: LIMIT_MS }));
  }
  return results;
}

/** Performs steps under `set -e`, and throws if any fails. */
export async function mustPerform(simulation: Simulation, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    const strict = step.kind === 'type' ? { ...step, command: `set -e\n${step.command}` } : step;
    const failed = (await perform(simulation, strict)).find(({ status }) => status !== 0);
    if (failed) throw new Error(`${JSON.stringify(step)}: status ${failed.status}: ${failed.stderr || failed.stdout}`);
  }
}

export const outputOf = ({ stdout, stderr }: CommandResult) => (stdout + stderr).replace(/^\n+|\s+$/g, '');
