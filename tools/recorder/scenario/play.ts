import type { Cluster } from '../cluster/cluster';
import { commandDirectives } from './command-directives';
import { faultDirectives } from './fault-directives';
import { fileDirectives } from './file-directives';
import { labDirectives } from './lab-directives';
import { rackDirectives } from './rack-directives';
import type { Scenario } from './read';
import { Recording } from './recording';
import type { DirectiveName } from './syntax';

/** A directive gets the groups of its pattern in syntax.ts. An argument that was left out is empty. */
type Directives = Record<DirectiveName, (...args: string[]) => unknown>;

export async function recordScenario(cluster: Cluster, scenario: Scenario, folder: string): Promise<void> {
  const recording = new Recording(scenario.name, folder);
  const directives: Directives = {
    ...commandDirectives(cluster, recording),
    ...faultDirectives(cluster, recording),
    ...fileDirectives(cluster, recording),
    ...labDirectives(cluster, recording),
    ...rackDirectives(cluster, recording),
  };

  let isSettingUp = true;
  for (const instruction of scenario.instructions) {
    if (instruction.kind === 'note') {
      recording.note = instruction.text;
    } else if (instruction.kind === 'directive') {
      const { name, args } = instruction;
      recording.progress([`!${name}`, ...args.filter(Boolean)].join(' '));
      await directives[name](...args);
      if (isSettingUp && ['up', 'kernels', 'cluster'].includes(name)) recording.restartClock();
    } else if (instruction.quiet) {
      const { rc } = await cluster.node(instruction.node).run(instruction.command, instruction);
      recording.progress(`[${rc}] ~${instruction.node}$ ${instruction.command}`);
      recording.note = undefined;
    } else {
      await recording.step(cluster.node(instruction.node), instruction.command, instruction);
    }
    if (instruction.kind === 'step') isSettingUp = false;
  }
  await Promise.all(recording.background);
}
