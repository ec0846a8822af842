import { findResources } from '../../analysis/facts/primitives';
import { observe } from '../../analysis/judge/observe';
import { refusedClient } from '../../analysis/judge/offers';
import { weakMemoize } from '../../kernel/memoize';
import type { World } from '../../world/world';

const NO_PAGE = [403, 404];

const observationOf = weakMemoize((world: World) => observe(world));

function serviceWith(world: World, selector: string) {
  const wanted = findResources(world, selector)?.primitives[0]?.id;
  return observationOf(world).services.find(({ service }) => service.primitives.some(({ id }) => id === wanted));
}

/** Whether the service that has a resource answers one machine of its network, but not another. */
export function refusesClient(world: World, selector: string): boolean {
  const state = serviceWith(world, selector);
  return state !== undefined && refusedClient(observationOf(world), state.service.id) !== undefined;
}

/** Whether clients get the service that has a resource. The CIB can't tell: it calls a dead server started until a monitor runs. */
export function serves(world: World, selector: string): boolean {
  const state = serviceWith(world, selector);
  if (!state?.isUp) return false;

  // At a first look the judge accepts a web server without any page, such as one whose volume was unmounted.
  return !observationOf(world)
    .addresses.flatMap(({ answers }) => answers)
    .some(({ service, seen }) => service === state.service.id && seen && NO_PAGE.includes(seen.content.status));
}
