import { domainNameIn, guestsOn, VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isUp } from './watcher';

interface Duplicate {
  readonly domain: string;
  readonly resource: string | undefined;
  readonly machines: string[];
}

/** The resource as which a node has started a guest. */
function resourceOf(node: Machine, domain: string): string | undefined {
  return Object.entries(node.pacemaker?.executor.history ?? {}).find(
    ([, { type, parameters }]) => type === VIRTUAL_DOMAIN && domainNameIn(node, parameters?.config) === domain,
  )?.[0];
}

/** Finds the guests that run on several nodes, whoever has started them. Namesakes that no resource ties together differ in their UUID. */
export function guestsRunningTwice(world: World): Duplicate[] {
  const copies = Object.values(world.machines)
    .filter(isUp)
    .flatMap((node) => guestsOn(node).map(({ name }) => ({ node, domain: name })));

  return [...Map.groupBy(copies, ({ domain }) => domain)].flatMap(([domain, same]) => {
    if (same.length < 2) return [];
    const [resource] = same.flatMap(({ node }) => resourceOf(node, domain) ?? []);
    const uuids = new Set(same.map(({ node }) => entryOf(node.libvirt?.domains, domain)?.uuid));
    if (resource === undefined && uuids.size === same.length) return [];
    return { domain, resource, machines: same.map(({ node }) => node.name).sort() };
  });
}
