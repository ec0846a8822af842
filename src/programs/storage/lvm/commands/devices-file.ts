import { readFileIfThere, writeFile } from '../../../../machine/files';
import { type DeviceEntry, devicesFilePath, isSameDevice, readDevicesFile } from '../../../../storage/lvm/devices-file';
import type { Scanned } from '../../../../storage/lvm/scan';
import { dateText } from '../dates';
import { LvmError, type Session } from '../session';

export const lineOf = (entry: DeviceEntry) =>
  Object.entries(entry)
    .map((pair) => pair.join('='))
    .join(' ');
export const entriesOf = ({ machine, config }: Session) => readDevicesFile(machine, config);

export function requirePath({ config }: Session): string {
  const path = devicesFilePath(config);
  if (path === undefined) throw new LvmError('Devices file not enabled.');
  return path;
}

/** Gives the file's new version. */
export function writeEntries(lvm: Session, entries: readonly DeviceEntry[]): string {
  const { time, config } = lvm;
  const path = requirePath(lvm);
  const version = `1.1.${Number(/^VERSION=1\.1\.(\d+)/m.exec(readFileIfThere(lvm.machine, path) ?? '')?.[1] ?? 0) + 1}`;
  const lines = [
    '# A disk that is missing here is invisible to LVM.',
    `# Created by LVM command ${lvm.command} pid ${lvm.process.pid} at ${dateText(lvm, time / 1000)}`,
    ...(config.systemId ? [`SYSTEMID=${config.systemId}`] : []),
    `VERSION=${version}`,
    ...entries.map(lineOf),
  ];
  lvm.change(({ machine }) => writeFile(machine, path, `${lines.join('\n')}\n`, { time, makeParents: true }));
  return version;
}

export function addEntries(lvm: Session, devices: readonly Scanned[]): void {
  const added = devices.map(({ entry }) => entry);
  const isReplaced = (old: DeviceEntry) =>
    added.some((entry) => isSameDevice(old, entry) || (old.IDTYPE === 'devname' && old.IDNAME === entry.DEVNAME));
  writeEntries(lvm, [...(entriesOf(lvm) ?? []).filter((old) => !isReplaced(old)), ...added]);
}

/** Enters a device whose label was written. The first PV of a machine makes the file, unless that would hide VGs. */
export function noteDevice(lvm: Session, path: string): void {
  const found = lvm.scan();
  const device = lvm.deviceAt(path, found);
  if (!device || devicesFilePath(lvm.config) === undefined) return;
  if (!entriesOf(lvm)) {
    if (!device.label) return;
    const hides = found.groups.length > 0;
    lvm.say(
      hides ? 'Not creating system devices file due to existing VGs.' : `Creating devices file ${requirePath(lvm)}`,
    );
    if (hides) return;
  }
  addEntries(lvm, [device]);
}
