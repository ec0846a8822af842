/** LVM's devices file, which lists the devices that LVM may use. Without the file, LVM scans all devices. */
import { readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import { deviceNamed, devicePath } from '../devices';
import type { Config } from './config';

/** One line of the LVM devices file, with the field names used in that file. */
export type DeviceEntry = Partial<Record<'IDTYPE' | 'IDNAME' | 'DEVNAME' | 'PVID' | 'PART', string>>;

/** Returns the path of the LVM devices file, or undefined if its use is disabled. */
export function devicesFilePath(config: Config): string | undefined {
  if (config.devices) return undefined;
  const name = config.text('devices/devicesfile');
  return config.isOn('devices/use_devicesfile') && name !== '' ? `/etc/lvm/devices/${name}` : undefined;
}

export function readDevicesFile(machine: Machine, config: Config): DeviceEntry[] | undefined {
  const path = devicesFilePath(config);
  return (path === undefined ? undefined : readFileIfThere(machine, path))
    ?.split('\n')
    .filter((line) => /^[^#]*IDTYPE=/.test(line))
    .map((line) => Object.fromEntries([...line.matchAll(/(\w+)=(\S+)/g)].map(([, key, value]) => [key, value])));
}

export const pvidOf = (uuid: string | undefined): string => uuid?.replaceAll('-', '') ?? '.';

/** Builds a devices file entry that identifies a device by its most stable identifier. */
export function entryFor(machine: Machine, device: BlockDevice, uuid: string | undefined): DeviceEntry {
  const under = ({ below }: BlockDevice) => deviceNamed(machine, below[0] ?? '');
  const disk = (device.partition && under(device)) ?? device;
  const wwn = (disk.type === 'mpath' ? under(disk) : disk)?.drive?.wwn;
  let id = { IDTYPE: 'devname', IDNAME: devicePath(device) };
  if (wwn)
    id =
      disk.type === 'mpath'
        ? { IDTYPE: 'mpath_uuid', IDNAME: `mpath-3${wwn}` }
        : { IDTYPE: 'sys_wwid', IDNAME: `naa.${wwn}` };
  return {
    IDTYPE: id.IDTYPE,
    IDNAME: id.IDNAME,
    DEVNAME: devicePath(device),
    PVID: pvidOf(uuid),
    ...(device.partition && { PART: `${device.partition.number}` }),
  };
}

/**
 * Whether a devices file entry refers to a device. Device names change between boots, so an entry with no stable ID is
 * matched by PVID.
 */
export function isSameDevice(listed: DeviceEntry, found: DeviceEntry): boolean {
  if (listed.IDTYPE !== 'devname') return listed.IDNAME === found.IDNAME && listed.PART === found.PART;
  return listed.PVID === '.' || found.PVID === '.' ? listed.IDNAME === found.DEVNAME : listed.PVID === found.PVID;
}
