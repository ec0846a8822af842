import { findResources } from '../../analysis/facts/primitives';
import { observe } from '../../analysis/judge/observe';
import type { World } from '../../world/world';

/** Whether clients get the service that has a resource. The CIB can't tell: it calls a dead server started until a monitor runs. */
export function serves(world: World, selector: string): boolean {
  const wanted = findResources(world, selector)?.primitives[0]?.id;
  return observe(world).services.some(
    ({ service, isUp }) => isUp && service.primitives.some(({ id }) => id === wanted),
  );
}
