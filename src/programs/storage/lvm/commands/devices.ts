/** What writes the devices file. */
import { readFileIfThere, writeFile } from '../../../../machine/files';
import {
  type DeviceEntry,
  devicesFilePath,
  isSameDevice,
  pvidOf,
  readDevicesFile,
} from '../../../../storage/lvm/devices-file';
import { groupOf, type Scanned, UNLISTED } from '../../../../storage/lvm/scan';
import { type Commands, takes } from '../command';
import { dateText } from '../dates';
import { Failure, type Session } from '../session';

const lineOf = (entry: DeviceEntry) =>
  Object.entries(entry)
    .map((pair) => pair.join('='))
    .join(' ');
const entriesOf = ({ machine, config }: Session) => readDevicesFile(machine, config);

function requirePath({ config }: Session): string {
  const path = devicesFilePath(config);
  if (path === undefined) throw new Failure('Devices file not enabled.');
  return path;
}

/** Gives the file's new version. */
function writeEntries(lvm: Session, entries: readonly DeviceEntry[]): string {
  const { time, config } = lvm;
  const path = requirePath(lvm);
  const version = `1.1.${Number(/^VERSION=1\.1\.(\d+)/m.exec(readFileIfThere(lvm.machine, path) ?? '')?.[1] ?? 0) + 1}`;
  const lines = [
    '# LVM uses devices listed in this file.',
    `# Created by LVM command ${lvm.command} pid ${lvm.process.pid} at ${dateText(lvm, time / 1000)}`,
    ...(config.systemId ? [`SYSTEMID=${config.systemId}`] : []),
    `VERSION=${version}`,
    ...entries.map(lineOf),
  ];
  lvm.change(({ machine }) => writeFile(machine, path, `${lines.join('\n')}\n`, { time, makeParents: true }));
  return version;
}

function addEntries(lvm: Session, devices: readonly Scanned[]): void {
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

function addDevice(lvm: Session): void {
  const [path, pvid] = [lvm.given.value('adddev'), pvidOf(lvm.given.value('addpvid'))];
  const found = path === undefined ? lvm.scan(true).pvs.find(({ entry }) => entry.PVID === pvid) : lvm.deviceAt(path);
  if (!found)
    throw new Failure(path === undefined ? `PVID ${pvid} not found on any devices.` : `No device found for ${path}.`);
  if (found.excluded && found.excluded !== UNLISTED)
    lvm.warn(`WARNING: adding device ${found.path} that is excluded: ${found.excluded}.`);
  addEntries(lvm, [found]);
}

function lvmdevices(lvm: Session): void {
  const { given } = lvm;
  const listed = entriesOf(lvm);
  if (!listed) throw new Failure('Devices file does not exist.');
  const { devices } = lvm.scan();
  const deviceFor = (each: DeviceEntry) => devices.find(({ entry }) => isSameDevice(each, entry));
  const path = given.value('deldev');
  if (path !== undefined || given.has('delpvid')) {
    const isMeant = (each: DeviceEntry) =>
      path === undefined
        ? each.PVID === pvidOf(given.value('delpvid'))
        : (deviceFor(each)?.path ?? each.DEVNAME) === (lvm.deviceAt(path)?.path ?? path);
    if (!listed.some(isMeant))
      throw new Failure(path === undefined ? 'PVID not found in devices file.' : `No devices file entry for ${path}.`);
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

async function vgimportdevices(lvm: Session): Promise<void> {
  const { given, config } = lvm;
  requirePath(lvm);
  const found = lvm.scan(true);
  const own = found.groups.filter(({ vg }) => given.has('foreign') || !config.isForeign(vg.systemId));
  for (const name of given.operands)
    if (!own.some(({ vg }) => vg.name === name))
      lvm.fail(`Volume group "${name}" not found`, `Cannot process volume group ${name}`);
  const pvs = found.pvs.filter((pv) =>
    own.some((group) => group === groupOf(found, pv) && (given.has('all') || given.operands.includes(group.vg.name))),
  );
  if (pvs.length === 0) throw new Failure('No devices to add.');
  addEntries(lvm, pvs);
  lvm.say(`Added ${pvs.length} devices to devices file.`);
}

export const deviceCommands: Commands = {
  lvmdevices: {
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
  },
  vgimportdevices: {
    summary: 'Enter the devices of volume groups into the devices file',
    synopsis: ['VG ...', '-a|--all'],
    options: ['-a, --all  of all VGs', '--foreign  also of VGs of other hosts'],
    fits: (given) => given.has('all') === (given.operands.length === 0),
    run: vgimportdevices,
  },
};
