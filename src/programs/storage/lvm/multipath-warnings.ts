/** What LVM says when a multipath device has been made over a disk that it already knew. */
import { deviceNamed, devicePath } from '../../../storage/devices';
import { isSameDevice, readDevicesFile } from '../../../storage/lvm/devices-file';
import { deviceOf } from '../../../storage/lvm/mapper';
import type { Scan, Scanned } from '../../../storage/lvm/scan';
import type { Session } from './session';

export interface ListedPath {
  readonly path: Scanned;
  readonly map: Scanned;
}

const REPORTS = ['pvs', 'vgs', 'lvs'];

/** The paths that the devices file lists in place of their multipath device. */
export function listedPaths({ machine, config }: Session, { devices }: Scan): ListedPath[] {
  const listed = readDevicesFile(machine, config) ?? [];
  const isListed = ({ entry }: Scanned) => listed.some((line) => isSameDevice(line, entry));
  const maps = devices.filter((each) => each.device.type === 'mpath' && !isListed(each));

  return maps.flatMap((map) => {
    const path = devices.find((each) => map.device.below.includes(each.device.name) && isListed(each));
    return path?.excluded ? [{ path, map }] : [];
  });
}

export const missingMapWarning = ({ path, map }: ListedPath): string =>
  `WARNING: devices file is missing ${map.path} (${map.device.major}:${map.device.minor}) using multipath component ${path.path}.`;

/** An active volume keeps the path that it was loaded with, until it is refreshed. */
function mismatchWarnings({ machine }: Session, { groups }: Scan): string[] {
  return groups.flatMap(({ vg, devices }) =>
    vg.lvs.flatMap((lv) =>
      (deviceOf(machine, vg, lv)?.below ?? []).flatMap((name) => {
        const map = [...devices.values()].find(({ type, below }) => type === 'mpath' && below.includes(name));
        const path = deviceNamed(machine, name);
        if (!map || !path) return [];

        return `WARNING: Device mismatch detected for ${vg.name}/${lv.name} which is accessing ${devicePath(path)} instead of ${devicePath(map)}.`;
      }),
    ),
  );
}

export function warnOfMultipath(lvm: Session): void {
  const hasMap = Object.values(lvm.machine.devices ?? {}).some(({ type }) => type === 'mpath');
  if (!hasMap || lvm.command === 'lvmdevices') return;

  const found = lvm.scan();
  for (const listed of listedPaths(lvm, found))
    lvm.warn(missingMapWarning(listed), 'See lvmdevices --update for devices file update.');

  if (REPORTS.includes(lvm.command)) lvm.warn(...mismatchWarnings(lvm, found));
}
