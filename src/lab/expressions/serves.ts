import { findResources } from '../../analysis/facts/primitives';
import { observe } from '../../analysis/judge/observe';
import type { World } from '../../world/world';

const NO_PAGE = [403, 404];

/** Whether clients get the service that has a resource. The CIB can't tell: it calls a dead server started until a monitor runs. */
export function serves(world: World, selector: string): boolean {
  const wanted = findResources(world, selector)?.primitives[0]?.id;
  const { services, addresses } = observe(world);
  const state = services.find(({ service }) => service.primitives.some(({ id }) => id === wanted));
  if (!state?.isUp) return false;

  // At a first look the judge accepts a web server without any page, such as one whose volume was unmounted.
  return !addresses
    .flatMap(({ answers }) => answers)
    .some(({ service, seen }) => service === state.service.id && seen && NO_PAGE.includes(seen.content.status));
}
