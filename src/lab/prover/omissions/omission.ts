/** The ways to leave something out of a script: a step, or one command of a step. */
import { Sandbox } from '../../../simulation/scripts/sandbox';
import { isDirective, type ScriptStep } from '../../../simulation/scripts/script';
import { MistakeError } from '../../../text/mistake';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { excuseFor } from '../inessential';
import { chainedCommands, commandText, lineWithout } from './chain';

export interface Omission {
  /** What is left out. */
  readonly omitted: ScriptStep;
  /** What is typed instead, from the world before the step. */
  readonly rest: readonly ScriptStep[];
  /** Why no goal has to notice it; null if one has to. */
  readonly excuse: () => Promise<Translated | null>;
}

/** `states` are the worlds before each step and after the last. */
export function stepOmission(steps: readonly ScriptStep[], at: number, states: readonly World[]): Omission {
  const omitted = steps[at] as ScriptStep;
  const rest = steps.slice(at + 1);

  return { omitted, rest, excuse: () => excuseFor(omitted, rest, states[at] as World, states[at + 1] as World) };
}

/** Empty unless the step chains several commands. */
export function commandOmissions(steps: readonly ScriptStep[], at: number, states: readonly World[]): Omission[] {
  const step = steps[at] as ScriptStep;
  const before = states[at] as World;
  const commands = isDirective(step, Object.keys(before.machines)) ? [] : chainedCommands(step.command);
  if (commands.length < 2) return [];

  const without = (from: number, to?: number) => ({
    ...step,
    command: lineWithout(step.command, commands.slice(from, to)),
  });

  const afterFirst = async (count: number) => {
    const sandbox = new Sandbox(before);
    await sandbox.step(without(count));
    return sandbox.world;
  };

  return commands.map((command, index) => {
    const omitted = { ...step, command: commandText(step.command, command) };
    const rest = [without(index, index + 1), ...steps.slice(at + 1)];

    const excuse = async () => {
      try {
        return await excuseFor(omitted, rest, await afterFirst(index), await afterFirst(index + 1));
      } catch (error) {
        if (!(error instanceof MistakeError)) throw error;
        return { ko: '반복문이 끝나려면 필요합니다', en: 'is needed for a loop to end' };
      }
    };

    return { omitted, rest, excuse };
  });
}
