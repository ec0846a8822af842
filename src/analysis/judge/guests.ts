/** The guests that resources run. No configuration has a guest's address, so the judge learns it by watching. */
import { domainNameIn, guestOn, guestState, VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import type { Machine } from '../../world/machine';
import type { Entrance } from './endpoints';
import type { Problem } from './problem';
import type { Service } from './services';

export interface KnownGuest {
  readonly service: Service;
  readonly resource: string;
  readonly domain: string;
  /** Those that it had when it last ran. */
  readonly addresses: readonly string[];
}

export function nextGuests(
  services: readonly Service[],
  nodes: readonly Machine[],
  before: readonly KnownGuest[],
): KnownGuest[] {
  return services.flatMap((service) =>
    service.primitives.flatMap(({ id: resource, type, parameters }) => {
      if (type !== VIRTUAL_DOMAIN) return [];

      // Its file may be on storage that no node has mounted now.
      const known = before.find((each) => each.resource === resource);
      const [domain = known?.domain] = nodes.flatMap((node) => domainNameIn(node, parameters.config) ?? []);
      if (domain === undefined) return [];

      const present = nodes.flatMap((node) => Object.values(guestOn(node, domain)?.os.addresses ?? {}));
      const addresses = present.length > 0 ? [...new Set(present)] : (known?.addresses ?? []);
      return { service, resource, domain, addresses };
    }),
  );
}

export const guestEntrances = ({ service, addresses }: KnownGuest): Entrance[] =>
  addresses.map((address) => ({ address, owner: service, services: [service], bound: [service] }));

/** The agent is content with a guest whose process exists, whatever happens inside. */
export function guestProblem({ domain }: KnownGuest, nodes: readonly Machine[]): Problem | null {
  const problems = nodes.flatMap((node): (Problem | null)[] => {
    const guest = guestOn(node, domain);
    if (!guest) return [];
    const state = guestState(guest);
    return [state === 'running' ? null : { kind: 'guest', machine: node.name, domain, state }];
  });
  return problems.includes(null) ? null : (problems[0] ?? null);
}
