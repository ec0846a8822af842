/** Fencing by reservation leaves a node running. What it still has active is no second copy if it can change nothing. */

import { entryOf } from '../../kernel/records';
import { liveCib } from '../../pacemaker/cib/live';
import { isLockedOut } from '../../servers/iscsid/locked-out';
import { deviceNamed } from '../../storage/devices';
import { graftAt } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';

/** Clients reach a node through these, whatever becomes of its disks. */
const ADDRESS_AGENTS = /^(IPaddr2?|IPv6addr|IPsrcaddr|VirtualDomain)$/;

/** The resources that run together with this one, itself included. */
function groupOf(cib: Element, resource: string): Element[] {
  const tops = descendant(cib, 'configuration', 'resources')?.children ?? [];
  const groups = tops.map((top) => (top.name === 'group' ? top.children : [top]));
  return groups.find((members) => members.some(({ attributes }) => attributes.id === resource)) ?? [];
}

function parameterOf({ children }: Element, name: string): string | undefined {
  return children
    .flatMap((set) => (set.name === 'instance_attributes' ? set.children : []))
    .find(({ attributes }) => attributes.name === name)?.attributes.value;
}

/** The devices that a resource holds on a machine. A mount that is on no block device, as of NFS, gives undefined. */
function devicesOf(machine: Machine, primitive: Element): (BlockDevice | undefined)[] {
  if (primitive.attributes.type === 'Filesystem') {
    const directory = parameterOf(primitive, 'directory')?.replace(/(.)\/+$/, '$1') ?? '';
    const graft = graftAt(machine, directory);
    return graft ? [deviceNamed(machine, graft.volume ?? '')] : [];
  }
  if (primitive.attributes.type !== 'LVM-activate') return [];

  // The device mapper doubles the hyphens of a name, and puts a single one between group and volume.
  const prefix = `${parameterOf(primitive, 'vgname')?.replaceAll('-', '--')}-`;
  return Object.values(machine.devices ?? {}).filter(
    ({ type, mapping }) => type === 'lvm' && mapping?.startsWith(prefix) && mapping[prefix.length] !== '-',
  );
}

/**
 * Whether a resource on a machine has only disks that refuse that machine. A server has the disks of its group.
 * `peers` are the machines that may know the configuration, which a node forgets when its Pacemaker exits.
 */
export function isFencedCopy(world: World, name: string, resource: string, peers: readonly string[]): boolean {
  const machine = entryOf(world.machines, name);
  const [cib] = peers.flatMap((peer) => liveCib(entryOf(world.machines, peer) as Machine) ?? []);
  const group = cib ? groupOf(cib, resource) : [];
  const primitive = group.find(({ attributes }) => attributes.id === resource);
  if (!machine || !primitive || ADDRESS_AGENTS.test(primitive.attributes.type ?? '')) return false;

  const own = devicesOf(machine, primitive);
  const devices = own.length > 0 ? own : group.flatMap((member) => devicesOf(machine, member));
  return devices.length > 0 && devices.every((device) => isLockedOut(world, machine, device));
}

/** Whether a machine's target has gained or lost a key or a reservation. */
export function haveOtherReservations({ lio: then }: Machine, { lio: now }: Machine): boolean {
  if (then === now) return false;

  const [before, after] = [then, now].map((lio) => lio?.backstores.map(({ reservations }) => reservations) ?? []);
  return before?.length !== after?.length || Boolean(before?.some((each, at) => each !== after?.[at]));
}
