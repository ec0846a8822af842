import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import type { Line, Work } from './line';
import { splitLine } from './statements';

/** The work that a script stands for. Ranges of machines must have been expanded. */
export function workOfScript(start: World, steps: readonly ScriptStep[]): Work {
  const machines = [...new Set([...Object.keys(start.machines), ...steps.map(({ machine }) => machine)])];
  const lines = steps.flatMap(({ machine, user, command, line: number }): Line[] => {
    const line = { machine, user, command, source: { number, machine, text: command } };
    return isDirective(line) ? [line] : splitLine(line, machines);
  });
  return { start, lines };
}
