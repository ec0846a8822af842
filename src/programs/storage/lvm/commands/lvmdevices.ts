import { type DeviceEntry, isSameDevice, pvidOf } from '../../../../storage/lvm/devices-file';
import { UNLISTED } from '../../../../storage/lvm/scan';
import { type Command, takes } from '../command';
import { LvmError, type Session } from '../session';
import { addEntries, entriesOf, lineOf, requirePath, writeEntries } from './devices-file';

function addDevice(lvm: Session): void {
  const [path, pvid] = [lvm.given.value('adddev'), pvidOf(lvm.given.value('addpvid'))];
  const found = path === undefined ? lvm.scan(true).pvs.find(({ entry }) => entry.PVID === pvid) : lvm.deviceAt(path);
  if (!found)
    throw new LvmError(path === undefined ? `PVID ${pvid} not found on any devices.` : `No device found for ${path}.`);
  if (found.excluded && found.excluded !== UNLISTED)
    lvm.warn(`WARNING: adding device ${found.path} that is excluded: ${found.excluded}.`);
  addEntries(lvm, [found]);
}

function lvmdevices(lvm: Session): void {
  const { given } = lvm;
  const listed = entriesOf(lvm);
  if (!listed) throw new LvmError('Devices file does not exist.');
  const { devices } = lvm.scan();
  const deviceFor = (each: DeviceEntry) => devices.find(({ entry }) => isSameDevice(each, entry));
  const path = given.value('deldev');
  if (path !== undefined || given.has('delpvid')) {
    const isMeant = (each: DeviceEntry) =>
      path === undefined
        ? each.PVID === pvidOf(given.value('delpvid'))
        : (deviceFor(each)?.path ?? each.DEVNAME) === (lvm.deviceAt(path)?.path ?? path);
    if (!listed.some(isMeant))
      throw new LvmError(path === undefined ? 'PVID not found in devices file.' : `No devices file entry for ${path}.`);
    writeEntries(
      lvm,
      listed.filter((each) => !isMeant(each)),
    );
  } else if (given.has('check') || given.has('update')) {
    const fresh = listed.map((each) => deviceFor(each)?.entry ?? each);
    const isStale = fresh.map(lineOf).join() !== listed.map(lineOf).join();
    if (given.has('update'))
      lvm.say(
        isStale
          ? `Updated devices file to version ${writeEntries(lvm, fresh)}`
          : 'No update for devices file is needed.',
      );
    else if (isStale) lvm.fail('Updates needed for devices file.');
  } else
    for (const each of listed)
      lvm.print(`Device ${deviceFor(each)?.path ?? 'none'} ${lineOf(each).replace('PVID=.', 'PVID=none')}`);
}

export const lvmdevicesCommand: Command = {
  summary: 'Show or change the devices that LVM may look at',
  synopsis: ['', '--adddev|--deldev PV', '--addpvid|--delpvid String', '--check|--update'],
  options: [
    '--adddev=PV  enter a device',
    '--deldev=PV  take a device out',
    '--addpvid=String  enter the device that has this PV',
    '--delpvid=String  take a PV out',
    '--check  fail where the file is out of date',
    '--update  bring it up to date',
  ],
  fits: takes(0, 0),
  run(lvm) {
    requirePath(lvm);
    if (lvm.given.has('adddev') || lvm.given.has('addpvid')) addDevice(lvm);
    else lvmdevices(lvm);
  },
};
