/** Once a mount has failed, the cluster has moved or deactivated its volume, so the model's `mkfs` no longer works as it is. */

import type { World } from '../../world/world';
import { standalone } from '../edits/edit';
import { programOf } from '../edits/tokens';
import { cleanupSteps } from '../repair/towards';
import { lineOn, type Step, typeLines } from '../repair/typing';
import type { Line } from '../work/line';
import type { Inquiry } from './inquiry';

const formats = ({ command }: Line) => programOf(command) === 'mkfs';

export const isLateFormatting = (step: Line, world: World): boolean => formats(step) && cleanupSteps(world).length > 0;

/** Formats the volume on the node that has it now. Undefined if the student has formatted anything. */
export async function lateFormatting({ model, work: { lab }, world }: Inquiry): Promise<Step | undefined> {
  const step = model.nearest.steps.find((each) => isLateFormatting(each, world));
  const group = step && /\/dev\/([\w-]+)\/\S+/.exec(step.command)?.[1];
  const tries = model.attempts.filter(({ line }) => formats(line));
  if (!step || !group || tries.some(({ status }) => status === 0)) return undefined;

  const formatOn = (machine: string): Line => ({ ...standalone(step), machine, completes: tries.at(-1)?.line });
  const whereActive = lab.machines.map((machine) => [formatOn(machine)]);
  const whereOwned = lab.machines.map((machine) => [
    lineOn(machine, `vgchange -ay ${group}`),
    formatOn(machine),
    lineOn(machine, `vgchange -an ${group}`),
  ]);

  for (const way of [...whereActive, ...whereOwned])
    if ((await typeLines(lab, world, way)).length === way.length) return way;
  return undefined;
}
