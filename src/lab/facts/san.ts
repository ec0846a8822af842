import { baseName, readFileIfThere } from '../../machine/files';
import { nodeRecords } from '../../programs/storage/iscsi/database';
import { savedText } from '../../programs/storage/target/saved-form';
import { configuredName, setting } from '../../servers/iscsid/settings';
import { allGroups, lioOf, saveFile } from '../../servers/lio/state';
import type { Machine } from '../../world/machine';

/** What a machine exports over iSCSI. */
export interface TargetFacts {
  readonly names: readonly string[];
  /** `file` is without its directory. `exported`: it is a LUN. `keys`: those of persistent reservations. */
  readonly backstores: readonly { name: string; file: string; gib: number; exported: boolean; keys: string[] }[];
  /** How many LUNs are mapped, by initiator name. */
  readonly acls: Readonly<Record<string, number>>;
  /** saveconfig.json has all of this, and nothing else. */
  readonly saved: boolean;
}

export interface InitiatorFacts {
  /** As initiatorname.iscsi has it. */
  readonly name: string;
  /** The names under which it is logged in now, one for each session. */
  readonly sessions: readonly string[];
  /** WWNs of the disks of those sessions, sorted. */
  readonly disks: readonly string[];
  /** Some node record says to log in at boot. */
  readonly automatic: boolean;
}

/** Every restoration turns the order of the objects round. */
const unordered = (text = '') => text.split(/,?\n/).sort().join();

export function targetFacts(machine: Machine): TargetFacts {
  const lio = lioOf(machine);
  const groups = allGroups(lio);
  return {
    names: lio.targets.map(({ wwn }) => wwn),
    backstores: lio.backstores.map(({ id, name, path = '', size, reservations }) => ({
      name,
      file: baseName(path),
      gib: size / 2 ** 30,
      exported: groups.some(({ luns }) => luns.some(({ backstore }) => backstore === id)),
      keys: reservations.registrations.map(({ key }) => key),
    })),
    acls: Object.fromEntries(
      groups.toReversed().flatMap(({ acls }) => acls.map(({ wwn, luns }) => [wwn, luns.length])),
    ),
    saved:
      lio.targets.length > 0 && unordered(savedText(lio)) === unordered(readFileIfThere(machine, saveFile(machine))),
  };
}

export function initiatorFacts(machine: Machine): InitiatorFacts {
  const sessions = machine.iscsi?.sessions.filter(({ wire, silent }) => wire && !silent) ?? [];
  const devices = sessions.flatMap(({ disks }) => disks.flatMap(({ device }) => machine.devices?.[device] ?? []));
  return {
    name: configuredName(machine).toLowerCase(),
    sessions: sessions.map(({ initiator }) => initiator.toLowerCase()),
    disks: [...new Set(devices.flatMap(({ size, drive }) => (size > 0 && drive?.wwn) || []))].sort(),
    automatic: nodeRecords(machine).some((record) => setting(record, 'startup') === 'automatic'),
  };
}
