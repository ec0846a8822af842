/** While a resource lacks its ticket constraint, it starts at both sites. */
import { clustersByName } from '../../lab/effects/cibs';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { byId, walk } from '../../xml/walk';

const boundIn = (cib: Element): string[] =>
  [...walk(cib)].flatMap(({ name, attributes }) => (name === 'rsc_ticket' ? (attributes.rsc ?? []) : []));

const isEnabled = (resource?: Element): boolean =>
  !!resource && ![...walk(resource)].some(({ attributes }) => /^stopped$/i.test(attributes.value ?? ''));

/** Whether a resource that is still enabled has lost its ticket constraint since the `start`. */
export function hasFreedFromTicket(start: World, world: World): boolean {
  return [...clustersByName(start)].some(([name, before]) => {
    const cib = clustersByName(world).get(name)?.cib;
    return !!cib && boundIn(before.cib).some((id) => !boundIn(cib).includes(id) && isEnabled(byId(cib, id)));
  });
}
