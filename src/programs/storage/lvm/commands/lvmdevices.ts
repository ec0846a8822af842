import { type DeviceEntry, isSameDevice, pvidOf } from '../../../../storage/lvm/devices-file';
import { type Scanned, UNLISTED } from '../../../../storage/lvm/scan';
import { type Command, takes } from '../command';
import { listedPaths, missingMapWarning } from '../multipath-warnings';
import { LvmError, type Session } from '../session';
import { addEntries, entriesOf, lineOf, requirePath, writeEntries } from './devices-file';

/** Asks before it lets the file list a PV under a second device. */
async function acceptsDuplicate(lvm: Session, { path, entry, label }: Scanned): Promise<boolean> {
  const line = entriesOf(lvm)?.find((each) => each.PVID === entry.PVID);
  const other = line && lvm.scan().devices.find((each) => isSameDevice(line, each.entry));
  if (!label || !other || isSameDevice(line, entry)) return true;

  lvm.warn(`WARNING: adding device ${path} with PVID ${entry.PVID} which is already used for ${other.path}.`);
  if (lvm.given.has('yes')) return true;

  const { stdin, stderr } = lvm.process;
  await lvm.flush();
  await stderr.write('Add device with duplicate PV to devices file?');
  const answer = (await stdin.readLine())?.trim();
  if (answer === undefined) await stderr.write('[n]\n');
  return /^y(es?)?$/i.test(answer ?? '');
}

/** Replaces each listed path by its multipath device. */
function withMaps(lvm: Session, entries: readonly DeviceEntry[]): DeviceEntry[] {
  const paths = listedPaths(lvm, lvm.scan());

  return entries.map((entry) => {
    const listed = paths.find(({ path }) => isSameDevice(entry, path.entry));
    if (!listed) return entry;

    const { path, map } = listed;
    lvm.warn(missingMapWarning(listed), `Devices file ${path.path} is excluded: ${path.excluded}.`);
    if (lvm.given.has('update'))
      lvm.say(
        `Removing multipath component ${path.path}.`,
        `Adding multipath device ${map.path} for multipath component ${path.path}.`,
      );
    return map.entry;
  });
}

async function addDevice(lvm: Session): Promise<void> {
  const [path, pvid] = [lvm.given.value('adddev'), pvidOf(lvm.given.value('addpvid'))];
  const found = path === undefined ? lvm.scan(true).pvs.find(({ entry }) => entry.PVID === pvid) : lvm.deviceAt(path);
  if (!found)
    throw new LvmError(path === undefined ? `PVID ${pvid} not found on any devices.` : `No device found for ${path}.`);
  if (found.excluded && found.excluded !== UNLISTED)
    lvm.warn(`WARNING: adding device ${found.path} that is excluded: ${found.excluded}.`);

  if (await acceptsDuplicate(lvm, found)) addEntries(lvm, [found]);
  else lvm.say('Device not added.');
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
    const fresh = withMaps(lvm, listed).map((each) => deviceFor(each)?.entry ?? each);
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
  async run(lvm) {
    requirePath(lvm);
    if (lvm.given.has('adddev') || lvm.given.has('addpvid')) await addDevice(lvm);
    else lvmdevices(lvm);
  },
};
