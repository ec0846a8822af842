/** What a reboot took away, found by comparing the world with its rebooted copy. */

import { entryOf } from '../../kernel/records';
import { enablementOf } from '../../machine/enablement';
import { baseName } from '../../machine/files';
import { BOOLEANS, isOn, modeOf } from '../../machine/selinux/mode';
import { isInEmergency } from '../../machine/units';
import { sessionsOf } from '../../servers/iscsid/state';
import { isBlank } from '../../servers/lio/backstores';
import { allGroups, lioOf } from '../../servers/lio/state';
import { missingBootMounts } from '../../storage/mount-units';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { byName } from '../by-name';
import type { Loss, LossKind } from './stage-view';

const isActive = (machine: Machine, unit: string) => entryOf(machine.units, unit)?.active === 'active';

/** Leaves out the units that only run for others, and those that a socket starts when they are needed. */
const servicesOf = (machine: Machine): string[] =>
  Object.keys(machine.units)
    .filter((unit) => unit.endsWith('.service') && isActive(machine, unit))
    .filter((unit) => /^(enabled|disabled|masked)/.test(enablementOf(machine, unit)))
    .map((unit) => unit.slice(0, -'.service'.length))
    .filter((name) => enablementOf(machine, `${name}.socket`) !== 'enabled');

/** What a running machine has, by kind. Causes come before their effects. */
const INVENTORY: readonly (readonly [LossKind, (machine: Machine, world: World) => string[]])[] = [
  [
    'network',
    ({ kind }, { networks }) =>
      Object.values(kind === 'hypervisor' ? networks : {}).flatMap(({ name, active }) => (active ? name : [])),
  ],
  ['interface', ({ network }) => network.nics.filter(({ dummy }) => !dummy).flatMap((nic) => nic.network ?? [])],
  ['disk', ({ disks = {} }) => Object.values(disks).map(({ source }) => baseName(source))],
  [
    'address',
    ({ network }) =>
      network.nics
        .flatMap(({ addresses }) => addresses)
        .filter(({ origin, address }) => origin !== 'dynamic' && !address.startsWith('fe80:'))
        .map(({ address }) => address),
  ],
  ['route', ({ network }) => network.routes.flatMap(({ gateway, destination }) => (gateway ? destination : []))],
  [
    'firewall',
    ({ network }) =>
      Object.values(network.firewall?.zones ?? {}).flatMap(({ services, ports, sources, richRules }) => [
        ...services,
        ...ports,
        ...sources,
        ...richRules,
      ]),
  ],
  ['selinux', (machine) => [modeOf(machine), ...BOOLEANS.filter((name) => isOn(machine, name))]],
  ['hostname', ({ hostname }) => [hostname]],
  ['service', servicesOf],
  ['target', (machine) => lioOf(machine).targets.map(({ wwn }) => wwn)],
  ['backstore', (machine) => lioOf(machine).backstores.map(({ name }) => name)],
  [
    'data',
    (machine, world) =>
      lioOf(machine).backstores.flatMap((backstore) => (isBlank({ world, machine, backstore }) ? [] : backstore.name)),
  ],
  ['lun', (machine) => allGroups(lioOf(machine)).flatMap(({ luns }) => luns.map(({ index }) => `${index}`))],
  ['acl', (machine) => allGroups(lioOf(machine)).flatMap(({ acls }) => acls.map(({ wwn }) => wwn))],
  [
    'session',
    (machine) => sessionsOf(machine).flatMap(({ state, portal }) => (state === 'LOGGED_IN' ? portal.address : [])),
  ],
  ['mount', ({ mounts = [] }) => mounts.map(({ target }) => target)],
];

/** A name may occur several times, as a service does in several firewall zones. */
function without(names: readonly string[], kept: readonly string[]): string[] {
  const count = (list: readonly string[], name: string) => list.filter((each) => each === name).length;
  return [...new Set(names)].filter((name) => count(names, name) > count(kept, name)).sort();
}

export function lossesOf(before: World, after: World): Loss[] {
  const running = Object.values(before.machines)
    .filter(({ power }) => power === 'running')
    .sort(byName);
  const pairs = running.flatMap((old) => {
    const rebooted = entryOf(after.machines, old.name);
    return rebooted?.power === 'running' && !isInEmergency(rebooted) ? { old, rebooted } : [];
  });
  const down = running.filter((machine) => !pairs.some(({ old }) => old === machine)).map(({ name }) => name);

  const losses = INVENTORY.flatMap(([kind, list]) => {
    const lists = pairs.map(({ old, rebooted }) => ({
      old,
      rebooted,
      had: list(old, before),
      has: list(rebooted, after),
    }));
    // What the cluster has started on another node has only moved.
    const moved = lists.flatMap(({ rebooted, had, has }) => (rebooted.pacemaker ? without(has, had) : []));
    const lost = lists
      .map(({ old, rebooted, had, has }) => ({
        machine: old.name,
        names: without(had, old.pacemaker ? [...has, ...moved] : has).filter(
          (name) => !isImplied(kind, name, rebooted),
        ),
      }))
      .filter(({ names }) => names.length > 0);
    return [...Map.groupBy(lost, ({ names }) => names.join('\n')).values()].map(
      (same): Loss => ({ kind, names: same[0].names, machines: same.map(({ machine }) => machine) }),
    );
  });
  return down.length > 0
    ? [{ kind: 'machine', names: down, machines: [] }, ...emergenciesIn(after), ...losses]
    : losses;
}

const emergenciesIn = ({ machines }: World): Loss[] =>
  Object.values(machines)
    .filter((machine) => machine.power === 'running' && isInEmergency(machine))
    .map((machine) => ({ kind: 'emergency', names: missingBootMounts(machine), machines: [machine.name] }));

/** The parts of a firewall, a backstore or a target that is gone as a whole needn't be listed. */
function isImplied(kind: LossKind, name: string, rebooted: Machine): boolean {
  if (kind === 'data') return !lioOf(rebooted).backstores.some((backstore) => backstore.name === name);
  if (kind === 'firewall') return rebooted.network.firewall === null;
  return (kind === 'lun' || kind === 'acl') && lioOf(rebooted).targets.length === 0;
}
