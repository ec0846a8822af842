import { linksOf } from '../../../machine/device-nodes';
import { mangleUnitName } from '../../../machine/unitfile';
import type { Process } from '../../../shell/process';
import { followDevices, staleDeviceUnits } from '../../../storage/device-units';
import { blockDevices } from '../../../storage/devices';

/** Gives a state to the device units that systemctl is asked about: by name, or all disks for a type or pattern. */
export function loadDeviceUnits(process: Process, operands: readonly string[], types: readonly string[]): void {
  const wantsAll = [...types, ...operands].some((word) => /(^|,|\*\.)device(,|$)/.test(word));
  const disks = wantsAll ? blockDevices(process.machine).flatMap((disk) => [disk.name, ...linksOf(disk)]) : [];
  const units = [...operands, ...disks.map((name) => `/dev/${name}`)].map(mangleUnitName);
  if (staleDeviceUnits(process.machine, units).length > 0)
    process.transact((world, machine) => followDevices(world, machine, units));
}
