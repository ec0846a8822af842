import { findGroup, groupsOf, listUsers, type User } from '../../../machine/accounts';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { descendant } from '../../../xml/walk';
import { clusterEntries } from '../state/cluster';

/** ACLs don't apply to these. */
const UNRESTRICTED = ['root', 'hacluster'];

const isMember = (machine: Machine, user: User, group: string): boolean =>
  groupsOf(machine, user).some((gid) => findGroup(machine, gid)?.name === group);

/** Only members of haclient can reach the CIB. */
const membersOf = ({ machines }: World, group: string): string[] =>
  Object.values(machines).flatMap((machine) =>
    listUsers(machine)
      .filter((user) => isMember(machine, user, group) && isMember(machine, user, 'haclient'))
      .map(({ name }) => name)
      .filter((name) => !UNRESTRICTED.includes(name)),
  );

/** A group stands for its members, since students choose its name. An empty one goes by that name. */
function accountsOf(world: World, holder: Element): string[] {
  const { id = '', name = id } = holder.attributes;
  const members = holder.name === 'acl_group' ? membersOf(world, name) : [];

  return members.length > 0 ? [...new Set(members)] : [name];
}

/** Entries such as `acl helpdesk /cib read`. */
export function* aclGrants(world: World, cib: Element): Iterable<string> {
  const entries = [...new Map(clusterEntries(cib))];

  for (const holder of descendant(cib, 'configuration', 'acls')?.children ?? []) {
    if (holder.name === 'acl_role') continue;

    const prefix = `acl ${holder.attributes.id} `;
    const permissions = entries.filter(([key, kind]) => key.startsWith(prefix) && kind !== 'deny');

    for (const account of accountsOf(world, holder))
      for (const [key, kind] of permissions) yield `acl ${account} ${key.slice(prefix.length)} ${kind}`;
  }
}
