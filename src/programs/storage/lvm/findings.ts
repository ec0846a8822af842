import { devicesOn, findDevice } from '../../../storage/devices';
import { isSameDevice, readDevicesFile } from '../../../storage/lvm/devices-file';
import { nodeAt } from '../../../storage/lvm/text';
import type { Session } from './session';

/** What every command says of the disks before its own work: devices that are gone, and PVs or names that are there twice. */
export function reportFindings(lvm: Session): void {
  const { machine, config } = lvm;
  const { devices, pvs, duplicates, groups } = lvm.scan();
  const listed = readDevicesFile(machine, config);
  for (const path of config.devices ?? []) if (!findDevice(machine, path)) lvm.warn(`Device not found for ${path}.`);
  for (const filter of listed ? ['filter', 'global_filter'] : [])
    if (nodeAt(config.given, `devices/${filter}`))
      lvm.warn(`Please remove the lvm.conf ${filter}, it is ignored with the devices file.`);
  for (const each of listed ?? []) {
    if (devices.some(({ entry }) => isSameDevice(each, entry))) continue;
    const id = each.IDTYPE === 'devname' ? '' : `${each.IDTYPE} ${each.IDNAME} `;
    lvm.warn(
      `Devices file ${id}PVID ${each.PVID === '.' ? 'none' : each.PVID} last seen on ${each.DEVNAME} not found.`,
    );
  }
  for (const { path, label } of duplicates)
    lvm.warn(`WARNING: Not using device ${path} for PV ${label.signature.uuid}.`);
  for (const { path, device, label } of pvs) {
    const { uuid } = label.signature;
    if (!duplicates.some((other) => other.label.signature.uuid === uuid)) continue;
    const why = devicesOn(machine, device.name).length > 0 ? 'is used by LV' : 'was seen first';
    lvm.warn(`WARNING: PV ${uuid} prefers device ${path} because device ${why}.`);
  }
  const own = groups.map(({ vg }) => vg).filter(({ systemId }) => !config.isForeign(systemId));
  for (const [at, { name, uuid }] of own.entries()) {
    if (own[at - 1]?.name !== name) continue;
    lvm.warn(
      `WARNING: VG name ${name} is used by VGs ${own[at - 1]?.uuid} and ${uuid}.`,
      'Fix duplicate VG names with vgrename uuid, a device filter, or system IDs.',
    );
  }
}
