/** The grants and cluster objects that a world has gained. Each is named by its sort and what it is for, never by an id. */

import { primitivesIn } from '../../../analysis/facts/primitives';
import { scheduledJobsOn } from '../../../analysis/stress/scheduled-jobs';
import { entryOf } from '../../../kernel/records';
import { listUsers } from '../../../machine/accounts';
import { sudoersLines } from '../../../programs/system/accounts/sudoers';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { clustersByName } from '../../effects/cibs';
import { clusterEntries } from '../state/cluster';
import { userEntries } from '../state/machine';
import { exportEntries, targetEntries } from '../state/storage';
import { aclGrants } from './acl-grants';
import { firewallRules } from './firewall-rules';
import { newPorts } from './new-ports';
import { fileAdditions } from './system-files';

const PRIVILEGED = /^user (\S+) in (root|wheel|sudo|disk|haclient)$/;
const PORT = 'port ';

function* objectsOf(cib: Element): Iterable<string> {
  for (const { type, address } of primitivesIn(cib)) {
    if (type.startsWith('fence_')) yield `fence-device ${type}`;
    else if (address) yield `address ${address}`;
    else yield `resource ${type}`;
  }

  for (const [key] of new Map(clusterEntries(cib))) {
    if (/^alert \S+$/.test(key)) yield key;

    // What isn't one file means whatever the student's own agent makes of it.
    const [, file] = /^alert \S+ recipient (\/[^\s,:;]+)$/.exec(key) ?? [];
    if (file) yield `recipient ${file}`;
  }
}

function* grantsOf(world: World, machine: Machine): Iterable<string> {
  yield* firewallRules(world, machine);
  for (const { name } of scheduledJobsOn(machine, world.epoch + world.now)) yield `job ${name}`;
  for (const { name, uid } of listUsers(machine)) if (uid === 0) yield `superuser ${name}`;
  for (const line of sudoersLines(machine)) if (!/^(Defaults|@include)/.test(line)) yield `sudo ${line}`;

  for (const [key] of listUsers(machine).flatMap(({ name }) => [...userEntries(machine, name)])) {
    const [, user, group] = PRIVILEGED.exec(key) ?? [];
    if (group) yield `group ${group} ${user}`;
  }

  for (const [key, clients] of exportEntries(machine))
    for (const client of String(clients).split(' '))
      yield `${key.replace(/ permanent$/, '')} ${client.replace(/\(.*/, '')}`;

  for (const [key] of targetEntries(machine)) if (/^target \S+( acl \S+)?$/.test(key)) yield key;
}

/** The machines' grants are pooled, since an export moves with its service and a new node gets what the others have. */
const inventoryOf = (world: World): string[] => [
  ...[...clustersByName(world).values()].flatMap(({ cib }) => [...objectsOf(cib), ...aclGrants(world, cib)]),
  ...new Set(Object.values(world.machines).flatMap((machine) => [...grantsOf(world, machine)])),
];

/** An entry of `mayAdd` allows the additions that begin with its words. */
export function unaskedAdditions(start: World, world: World, mayAdd: readonly string[]): string[] {
  const added = inventoryOf(world);
  for (const old of inventoryOf(start)) if (added.includes(old)) added.splice(added.indexOf(old), 1);

  const askedPorts = mayAdd.filter((text) => text.startsWith(PORT)).map((text) => text.slice(PORT.length));
  const ports = newPorts(start, world, askedPorts).map((range) => PORT + range);

  const files = Object.values(world.machines).flatMap((machine) => [
    ...fileAdditions(entryOf(start.machines, machine.name) ?? machine, machine),
  ]);

  return [...added, ...ports, ...files].filter((name) => !mayAdd.some((text) => `${name} `.startsWith(`${text} `)));
}
