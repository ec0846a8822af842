import { Kernel } from '../kernel/kernel';
import type { World } from '../world/world';
import { handlers, reactions } from './services';

/** A kernel with the rules of all layers. */
export function makeKernel(world: World): Kernel {
  return new Kernel(world, handlers, reactions);
}
