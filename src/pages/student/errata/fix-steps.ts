import type { Line } from '../../../course/errata/erratum';

/** Joins neighbouring lines that are the same command on several machines. */
export function fixSteps(fix: readonly Line[]): { machines: string[]; command: string }[] {
  const steps: ReturnType<typeof fixSteps> = [];
  for (const { machine, command } of fix) {
    const last = steps.at(-1);
    if (last?.command === command) last.machines.push(machine);
    else steps.push({ machines: [machine], command });
  }
  return steps;
}
