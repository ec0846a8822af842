/** Applies cures in a copy of a cluster, through its shell. */

import { weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { MistakeError } from '../../text/mistake';
import type { Cause, Command } from '../diagnosis/cause';
import { type Observation, observe } from '../judge/observe';
import { type Baseline, forkOf, stressBaselineOf } from '../stress/baseline';

export const commandsOf = ({ fix, commands = fix ? [fix] : [] }: Cause): readonly Command[] => commands;

/** The settled cluster after the commands. Null if one fails, or if a service that worked no longer does. */
export const afterCommands = weakMemoizeBy(apply, (commands) => JSON.stringify(commands));

export const afterCures = (baseline: Baseline, causes: readonly Cause[]): Promise<Baseline | null> =>
  afterCommands(baseline, causes.flatMap(commandsOf));

const served = ({ services }: Observation) =>
  services.flatMap(({ service, isUp, missing }) => (isUp && missing === null ? service.id : []));

async function apply(baseline: Baseline, commands: readonly Command[]): Promise<Baseline | null> {
  const sandbox = forkOf(baseline.world);
  try {
    for (const { machine, text } of commands) {
      if (entryOf(sandbox.world.machines, machine)?.power !== 'running') return null;
      if ((await sandbox.type({ machine, command: text })).status !== 0) return null;
    }
    const cured = { ...baseline, ...(await stressBaselineOf(sandbox.world)) };
    // Judged against what clients got before: a cure may have moved the service to a node with other content.
    const after = served(observe(cured.world, baseline.observation));
    return served(baseline.observation).every((id) => after.includes(id)) ? cured : null;
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}
