/** LVM's device scan. Nothing is cached: each command reads the labels of all devices that it may use. */
import { linksOf } from '../../machine/device-nodes';
import { PatternLimitError } from '../../text/regex/limit';
import type { PvLabel } from '../../world/lvm';
import type { BlockDevice } from '../../world/storage';
import { blockDevices, devicesOn, findDevice } from '../devices';
import { contentAt } from '../io';
import { type Config, ConfigError, type FilterRule } from './config';
import { type DeviceEntry, entryFor, isSameDevice, readDevicesFile } from './devices-file';
import { type Group, type Host, pvPath } from './metadata';

const SMALLEST_PV = 2 * 2 ** 20;
export const UNLISTED = 'device is not in devices file';

export interface Scanned {
  readonly device: BlockDevice;
  readonly path: string;
  readonly label: PvLabel | undefined;
  readonly entry: DeviceEntry;
  /** The reason why LVM excludes this device, if it does. */
  readonly excluded: string | undefined;
}

export type FoundPv = Scanned & { readonly label: PvLabel };

export interface Scan {
  /** All block devices of the machine, sorted by path. */
  readonly devices: readonly Scanned[];
  readonly pvs: readonly FoundPv[];
  /** Other devices with the same PV UUID as one in `pvs`, such as a second path or a cloned disk. */
  readonly duplicates: readonly FoundPv[];
  readonly groups: readonly Group[];
}

export const byText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** Throws ConfigError. */
function ruleFor(rules: readonly FilterRule[], path: string): FilterRule | undefined {
  try {
    return rules.find(({ pattern }) => pattern.test(path));
  } catch (error) {
    if (!(error instanceof PatternLimitError)) throw error;
    throw new ConfigError(`  Device filter: ${error.message}`);
  }
}

/**
 * Whether a device passes an LVM filter. For each of its paths the first matching rule applies, and one accepted path
 * is enough.
 */
function passesFilter(rules: readonly FilterRule[], device: BlockDevice): boolean {
  const verdicts = [device.name, ...linksOf(device)].map((name) => ruleFor(rules, `/dev/${name}`)?.accepts);
  return verdicts.includes(true) || !verdicts.includes(false);
}

function scanDevices({ world, machine }: Host, config: Config): Scanned[] {
  const listed = readDevicesFile(machine, config);
  const named = config.devices?.map((path) => findDevice(machine, path)?.name);
  const filters = listed || named ? [] : [config.filter('global_filter'), config.filter('filter')];
  const all = blockDevices(machine);
  const paths = config.isOn('devices/multipath_component_detection')
    ? all.flatMap(({ type, below }) => (type === 'mpath' ? below : []))
    : [];
  const heads = all.map((device) => {
    const content = contentAt({ world, machine, device });
    const label = content?.kind === 'pv' ? content : undefined;
    return { device, content, label, entry: entryFor(machine, device, label?.signature.uuid) };
  });
  // Search for a PV by its ID only if it is not under its listed name, because a DRBD backing device shows the same PV.
  const meant = listed?.flatMap((line) => {
    const same = heads.filter(({ entry }) => isSameDevice(line, entry));
    const isNamed = ({ device, entry }: (typeof heads)[number]) =>
      entry.DEVNAME === line.IDNAME && (device.backing.driver === 'drbd' || isSameDevice(line, entry));
    return (heads.some(isNamed) ? heads.filter(isNamed) : same).map(({ device }) => device);
  });
  return heads.map(({ device, content, label, entry }) => {
    const reasons: [unknown, string][] = [
      [device.type === 'rom', 'device type is unknown'],
      [!filters.every((rules) => passesFilter(rules, device)), 'device is rejected by filter config'],
      [device.type === 'lvm' && !config.isOn('devices/scan_lvs'), 'device is an LV'],
      [device.size < SMALLEST_PV, 'device is too small (pv_min_size)'],
      [paths.includes(device.partition ? (device.below[0] ?? '') : device.name), 'device is a multipath component'],
      [
        content?.kind === 'partitions' && (content.scheme === 'gpt' || content.partitions.length > 0),
        'device is partitioned',
      ],
      [meant && !meant.includes(device), UNLISTED],
      [named && !named.includes(device.name), 'device is not in devices list'],
    ];
    return { device, path: pvPath(device), label, entry, excluded: reasons.find(([holds]) => holds)?.[1] };
  });
}

/** Scans for PVs and VGs. With `unlisted`, includes devices that are not in the devices file. Throws ConfigError. */
export function scan(host: Host, config: Config, unlisted = false): Scan {
  const devices = scanDevices(host, config).sort((a, b) => byText(a.path, b.path));
  const found = devices.filter(
    (each): each is FoundPv => !!each.label && (!each.excluded || (unlisted && each.excluded === UNLISTED)),
  );
  const rank = ({ device, excluded }: Scanned) =>
    4 * Number(devicesOn(host.machine, device.name).some(({ type }) => type === 'lvm')) +
    2 * Number(!excluded) +
    Number(device.backing.driver === 'drbd');
  const preferred = found.toSorted((a, b) => rank(b) - rank(a));
  const pvWith = (uuid: string) => preferred.find(({ label }) => label.signature.uuid === uuid);
  const pvs = found.filter((pv) => pvWith(pv.label.signature.uuid) === pv);
  const copies = pvs.flatMap(({ label }) => label.vg ?? []).sort((a, b) => a.seqno - b.seqno);
  const groups = [...new Map(copies.map((vg) => [vg.uuid, vg])).values()].map((vg): Group => {
    const members = vg.pvs.flatMap(({ uuid }) => pvWith(uuid) ?? []);
    return {
      vg: structuredClone(vg),
      devices: new Map(members.map(({ label, device }) => [label.signature.uuid, device])),
    };
  });
  return {
    devices,
    pvs,
    duplicates: found.filter((pv) => !pvs.includes(pv)),
    groups: groups.sort((a, b) => byText(a.vg.name, b.vg.name)),
  };
}

export function groupOf({ groups }: Scan, { label }: Scanned): Group | undefined {
  return label && groups.find(({ devices }) => devices.has(label.signature.uuid));
}

export function hasDuplicates({ duplicates }: Scan, { devices }: Group): boolean {
  return duplicates.some(({ label }) => devices.has(label.signature.uuid));
}
