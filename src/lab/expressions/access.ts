/** Who may do what, in full. A claim with "only" or "nothing" can't be shown by trying a few cases. */

import { machinesWith } from '../../analysis/judge/endpoints';
import { ask } from '../../analysis/judge/request';
import { produce } from '../../kernel/draft';
import { entryOf } from '../../kernel/records';
import { inPrefix } from '../../network/addresses';
import { accessOf, aclGroupsOf } from '../../pacemaker/cib/acl';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';

const HOSTS = 254;

/** The outermost elements of the CIB that ACLs let a user change, as paths of ids or else tags. */
export function writableBy(world: World, name: string, user: string): string[] {
  const machine = entryOf(world.machines, name);
  const cib = machine?.pacemaker?.cib;
  if (!cib) return [];

  const access = accessOf(cib, user, aclGroupsOf(machine, user));
  const below = (element: Element, parent: string): string[] => {
    const path = `${parent}${element.attributes.id ?? element.name}/`;
    return !access || access.get(element) === 'writable'
      ? [path]
      : element.children.flatMap((child) => below(child, path));
  };
  return below(cib, '/');
}

/** Whether each address of a server's /24 is served. The client takes each unused one in turn. */
export function admissions(world: World, client: string, address: string, port: number): Record<string, boolean> {
  const isServed = (source: string) => {
    const [holder] = machinesWith(world, source);
    const copy = holder ? world : withAddress(world, client, source);
    const { problem, seen } = ask(copy, { service: '', client: holder?.name ?? client, address, port }, []);
    return problem === null && (seen?.content.status ?? 0) < 400;
  };

  const sources = Array.from({ length: HOSTS }, (_, at) => address.replace(/\d+$/, String(at + 1)));
  const outside = sources.filter((source) => !machinesWith(world, source).some(({ pacemaker }) => pacemaker));
  return Object.fromEntries(outside.map((source) => [source, isServed(source)]));
}

const withAddress = (world: World, name: string, address: string): World =>
  produce(world, (draft) => {
    for (const nic of entryOf(draft.machines, name)?.network.nics ?? [])
      for (const own of nic.addresses) if (inPrefix(address, own.address, own.prefix)) own.address = address;
  });
