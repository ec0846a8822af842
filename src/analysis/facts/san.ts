import { entryOf } from '../../kernel/records';
import { baseName, readFileIfThere } from '../../machine/files';
import { nodeRecords } from '../../programs/storage/iscsi/database';
import { savedText } from '../../programs/storage/target/saved-form';
import { configuredName, setting } from '../../servers/iscsid/settings';
import { isOn } from '../../servers/lio/settings';
import { allGroups, lioOf, saveFile } from '../../servers/lio/state';
import { devicesOn, disksBelow, isInUse } from '../../storage/devices';
import type { Backstore } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';

/** A machine's iSCSI target configuration. */
export interface TargetFacts {
  readonly names: readonly string[];
  readonly backstores: readonly {
    name: string;
    path: string;
    /** The base name of `path`. */
    file: string;
    gib: number;
    /** It is mapped as a LUN. */
    exported: boolean;
    /** The number of that LUN; -1 if there is none. */
    lun: number;
    /** The registered persistent reservation keys. */
    keys: string[];
  }[];
  /** How many LUNs are mapped, by initiator name. */
  readonly acls: Readonly<Record<string, number>>;
  /** How many of those are not write-protected. */
  readonly writable: Readonly<Record<string, number>>;
  /** There is a target, and saveconfig.json matches the running configuration. */
  readonly saved: boolean;
}

export interface InitiatorFacts {
  /** The name in initiatorname.iscsi, in lower case. */
  readonly name: string;
  /** The initiator name of each active session. */
  readonly sessions: readonly string[];
  /** The targets of those sessions, sorted. */
  readonly targets: readonly string[];
  /** WWNs of the disks of those sessions, sorted. */
  readonly disks: readonly string[];
  /** At least one node record has `node.startup = automatic`. */
  readonly automatic: boolean;
}

/** Each restore reverses the order of objects, so configurations are compared as sorted lines. */
const unordered = (text = '') => text.split(/,?\n/).sort().join();

export function targetFacts(machine: Machine): TargetFacts {
  const lio = lioOf(machine);
  const groups = allGroups(lio);
  const acls = groups.toReversed().flatMap((group) => group.acls);
  return {
    names: lio.targets.map(({ wwn }) => wwn),
    backstores: lio.backstores.map(({ id, name, path = '', size, reservations }) => ({
      name,
      path,
      file: baseName(path),
      gib: size / 2 ** 30,
      exported: groups.some(({ luns }) => luns.some(({ backstore }) => backstore === id)),
      lun: groups.flatMap(({ luns }) => luns).find(({ backstore }) => backstore === id)?.index ?? -1,
      keys: reservations.registrations.map(({ key }) => key),
    })),
    acls: Object.fromEntries(acls.map(({ wwn, luns }) => [wwn, luns.length])),
    writable: Object.fromEntries(acls.map(({ wwn, luns }) => [wwn, luns.filter(({ readOnly }) => !readOnly).length])),
    saved:
      lio.targets.length > 0 && unordered(savedText(lio)) === unordered(readFileIfThere(machine, saveFile(machine))),
  };
}

export function initiatorFacts(machine: Machine): InitiatorFacts {
  const sessions = machine.iscsi?.sessions.filter(({ wire, silent }) => wire && !silent) ?? [];
  const devices = sessions.flatMap(({ disks }) =>
    disks.flatMap(({ device }) => entryOf(machine.devices, device) ?? []),
  );
  return {
    name: configuredName(machine).toLowerCase(),
    sessions: sessions.map(({ initiator }) => initiator.toLowerCase()),
    targets: [...new Set(sessions.map(({ target }) => target))].sort(),
    disks: [...new Set(devices.flatMap(({ size, drive }) => (size > 0 && drive?.wwn) || []))].sort(),
    automatic: nodeRecords(machine).some((record) => setting(record, 'startup') === 'automatic'),
  };
}

export const portalGroupsOf = (server: Machine, target: string) =>
  lioOf(server).targets.find(({ wwn }) => wwn === target)?.groups ?? [];

/** Whether a target exists, and would refuse an initiator's name. */
export function lacksAcl(server: Machine, target: string, name: string): boolean {
  const groups = portalGroupsOf(server, target);
  const admits = groups.some(
    (group) => isOn(group, 'generate_node_acls') || group.acls.some(({ wwn }) => wwn === name),
  );
  return groups.length > 0 && !admits;
}

function keyedBackstores(machine: Machine, { machines }: World): Backstore[] {
  const { sessions } = initiatorFacts(machine);
  return Object.values(machines)
    .flatMap(({ lio }) => lio?.backstores ?? [])
    .filter(({ reservations }) =>
      reservations.registrations.some(({ initiator }) => sessions.includes(initiator.toLowerCase())),
    );
}

/** How many reserved disks a machine holds a key for. Fencing by disk takes its keys and leaves it running. */
export const keyedDisks = (machine: Machine, world: World): number => keyedBackstores(machine, world).length;

/** An active volume or mirror is ready to be written to. A bare multipath map or partition is there for every disk. */
function isUsed(machine: Machine, device: BlockDevice): boolean {
  if (device.type === 'lvm' || device.backing.driver === 'drbd') return true;
  return devicesOn(machine, device.name).length === 0 && isInUse(machine, device);
}

const usedSerials = (machine: Machine): string[] =>
  Object.values(machine.devices ?? {})
    .filter((device) => isUsed(machine, device))
    .flatMap((device) => disksBelow(machine, device))
    .flatMap(({ drive }) => drive?.serial ?? []);

/** Whether a machine holds a key for a disk that it or another machine uses. */
export function hasKeyToUsedDisk(machine: Machine, world: World): boolean {
  const used = Object.values(world.machines).flatMap(usedSerials);
  return keyedBackstores(machine, world).some(({ serial }) => used.includes(serial));
}
