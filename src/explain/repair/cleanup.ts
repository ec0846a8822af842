import { reviewCluster } from '../../analysis/review';
import type { Lab } from '../../lab/format/model';
import { commandOf } from '../cause';
import { cameToRest } from '../work/replay';
import type { Repair } from './repair';
import { cleanupSteps } from './towards';
import { typeLines } from './typing';

/** The failures that a mistake has caused may still bar a resource from its nodes, although no check minds. */
export async function withCleanup(lab: Lab, repair: Repair | null): Promise<Repair | null> {
  const { world, commands = [] } = repair ?? {};
  if (!world || !reviewCluster(world).findings.some(({ rule }) => rule === 'fail-count')) return repair;

  const typed = await typeLines(lab, world, cleanupSteps(world).flat());
  const last = typed.at(-1);
  if (!last) return repair;

  return {
    commands: [...commands, ...typed.map(({ line }) => commandOf(line))],
    world: await cameToRest(lab, last.world),
  };
}
