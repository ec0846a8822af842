/** False fencing makes a trial pass, because the cluster goes on. So no check's result speaks against such a repair. */
import { type FenceFlaw, fenceFlawsIn } from '../../analysis/diagnosis/fence-methods';
import type { World } from '../../world/world';

const keyOf = ({ target, devices }: FenceFlaw) => `${target} ${devices}`;

/** Whether a device or level now hits another machine, or only claims to fence, and didn't before. */
export async function addsFalseFencing(before: World, repaired: World): Promise<boolean> {
  const flaws = await fenceFlawsIn(repaired);
  if (flaws.length === 0) return false;

  const known = (await fenceFlawsIn(before)).map(keyOf);
  return flaws.some((flaw) => !known.includes(keyOf(flaw)));
}
