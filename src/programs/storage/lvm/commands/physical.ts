import { normalizePath } from '../../../../machine/files';
import { isBusy } from '../../../../storage/devices';
import { contentAt, ioFailure, readRange, writeContent, writeRange } from '../../../../storage/io';
import { extentsPlace } from '../../../../storage/lvm/mapper';
import { extentsIn, type Group, usedAreas, writeLabel } from '../../../../storage/lvm/metadata';
import { groupOf, type Scanned, UNLISTED } from '../../../../storage/lvm/scan';
import { WHOLE } from '../../../../storage/medium';
import { probe } from '../../../../storage/udev';
import type { Area, PhysicalVolume } from '../../../../world/lvm';
import { at } from '../../storage/access';
import { allocate, append, memberAt, spaceOn } from '../allocation';
import { type Commands, FORCE, TAGS, takes } from '../command';
import { commit, requireUnchanged, writeError } from '../commit';
import { lockGlobal, requireLock } from '../locks';
import { newUuid, retagged, splitName, UUID } from '../names';
import { Failure, Misuse, type Session } from '../session';
import { MIB, readSize, sizeText } from '../sizes';
import { admit, WRITE } from '../targets';
import { confirmWiping } from '../wiping';
import { readBackup } from './backups';
import { noteDevice } from './devices';

const MOVED_BYTES_PER_MS = 200_000;
const SET_SIZE = '--setphysicalvolumesize=Size[m|UNIT]  use only so much of the device';

/** A device that may get or lose a label, with the group that it is in. */
function candidate(lvm: Session, path: string): Scanned & { group: Group | undefined } {
  const found = lvm.scan(true);
  const device = lvm.deviceAt(path, found);
  if (!device) throw new Failure(`No device found for ${path}.`);
  if (device.excluded && device.excluded !== UNLISTED) throw new Failure(`Cannot use ${path}: ${device.excluded}`);
  return { ...device, group: groupOf(found, device) };
}

function requireUnused({ machine }: Session, { device, path, label }: Scanned): void {
  if (!isBusy(machine, device)) return;
  const busy = `Can't open ${path} exclusively.  Mounted filesystem?`;
  const unread = (length: number) => `Error opening device ${path} for reading at 0 length ${length}.`;
  throw new Failure(
    busy,
    busy,
    ...(label ? [] : [unread(512), busy, unread(4096), `Cannot use ${path}: device has a signature`]),
  );
}

function sizeFor({ given }: Session, { device, path }: Scanned, dataStart: number): number {
  const size = readSize(given.value('setphysicalvolumesize') ?? '') ?? device.size;
  if (size > device.size)
    throw new Failure(`${path}: Requested size ${sizeText(size)} exceeds real size ${sizeText(device.size)}.`);
  if (size <= dataStart)
    throw new Failure(`${path}: Size must exceed physical extent start of ${dataStart / 512} sectors.`);
  return size;
}

async function initialize(lvm: Session, path: string, found: Scanned, uuid = newUuid(lvm)) {
  const { device, label } = found;
  const dataStart = Math.max(MIB, device.optimalIo ?? 0);
  const head = { uuid, size: sizeFor(lvm, found, dataStart), dataStart };
  requireUnused(lvm, found);
  if (!label) await confirmWiping(lvm, path, contentAt(at(lvm.process, device)));
  if (!lvm.change((host) => writeLabel(host, device, head)))
    throw new Failure(writeError(device), `Failed to write physical volume "${path}".`);
  lvm.say(`Physical volume "${path}" successfully created.`);
  return head;
}

/** Takes devices into a group that is about to be written; those that aren't PVs yet are made some. */
export async function addMembers(lvm: Session, { vg, devices }: Group, paths: readonly string[]): Promise<void> {
  const all = paths.map((path) => {
    const found = candidate(lvm, path);
    const taken = found.group?.vg.name;
    if (taken !== undefined)
      throw new Failure(
        `Physical volume '${path}' is already in volume group '${taken}'`,
        `Unable to add physical volume '${path}' to volume group '${taken}'`,
        `${path}: physical volume not initialized.`,
      );
    requireUnused(lvm, found);
    return found;
  });
  for (const [path, found] of new Map(all.map((each) => [each.path, each]))) {
    const { label, device } = found;
    const { uuid, size, dataStart } = label
      ? { ...label, uuid: label.signature.uuid }
      : await initialize(lvm, path, found);
    const extents = Math.floor((size - dataStart) / vg.extentSize);
    if (extents < 1)
      throw new Failure(`${path}: Size must exceed minimum of ${(dataStart + vg.extentSize) / 512} sectors.`);
    if (!label || found.excluded) noteDevice(lvm, path);
    vg.pvs.push({ uuid, hint: path, size, dataStart, extents, allocatable: true, tags: [] });
    devices.set(uuid, device);
  }
}

/** The UUID that a lost PV is to get back. */
function restoredUuid(lvm: Session): string | undefined {
  const { given } = lvm;
  const [uuid, file] = [given.value('uuid'), given.value('restorefile')];
  if (uuid === undefined && file !== undefined) throw new Misuse('--uuid is required with --restorefile');
  if (uuid === undefined) return undefined;
  if (file === undefined && !given.has('norestorefile')) throw new Misuse('--restorefile is required with --uuid');
  if (given.operands.length > 1) throw new Misuse('Can only set uuid on one volume at once');
  if (!UUID.test(uuid)) throw new Misuse("Couldn't read uuid: incorrect number of characters.");
  if (
    file !== undefined &&
    !readBackup(lvm, normalizePath(file, lvm.process.cwd)).vg.pvs.some((pv) => pv.uuid === uuid)
  )
    throw new Failure(`Can't find uuid ${uuid} in backup file ${file}`);
  return uuid;
}

async function pvcreate(lvm: Session): Promise<void> {
  const uuid = restoredUuid(lvm);
  const made: string[] = [];
  await lockGlobal(lvm, 'ex');
  await lvm.each(lvm.given.operands, async (path) => {
    const found = candidate(lvm, path);
    const holder = lvm.scan().pvs.find((pv) => pv.label.signature.uuid === uuid && pv.path !== found.path);
    if (holder) throw new Failure(`UUID ${uuid} already in use on "${holder.path}".`);
    if (found.group) {
      const what = `physical volume "${path}" of volume group "${found.group.vg.name}"`;
      const kept = `${path}: physical volume not initialized.`;
      if (lvm.given.count('force') < 2) throw new Failure(`Can't initialize ${what} without -ff`, kept);
      await lvm.confirm(`Really INITIALIZE ${what}`, kept);
      lvm.warn(`WARNING: Forcing physical volume creation on ${path} of volume group "${found.group.vg.name}".`);
    }
    await initialize(lvm, path, found, uuid);
    made.push(path);
  });
  for (const path of made) noteDevice(lvm, path);
}

async function pvremove(lvm: Session, path: string): Promise<void> {
  const found = candidate(lvm, path);
  const { device, group } = found;
  if (!found.label) throw new Failure(`No PV found on device ${path}.`);
  if (group) {
    const used = `PV ${path} is used by VG ${group.vg.name}`;
    const kept = `${path}: physical volume label not removed.`;
    if (lvm.given.count('force') < 2)
      throw new Failure(
        `${used} so please use vgreduce first.`,
        '(If you are certain you need pvremove, then confirm by using --force twice.)',
        kept,
      );
    lvm.warn(`WARNING: ${used}.`);
    await lvm.confirm(`Really WIPE LABELS from physical volume "${path}" of volume group "${group.vg.name}"`, kept);
  }
  requireUnused(lvm, found);
  if (lvm.change((host) => writeContent({ ...host, device }, null)))
    throw new Failure(writeError(device), `Failed to wipe existing label(s) on ${path}.`);
  lvm.change(({ world, machine }) => probe(world, machine, device.name));
  noteDevice(lvm, path);
  lvm.say(`Labels on physical volume "${path}" successfully wiped.`);
}

/** A PV that is to be changed. */
function existing(lvm: Session, path: string) {
  const { label, excluded } = lvm.deviceAt(path) ?? {};
  if (!label || excluded)
    throw new Failure(excluded ? `Cannot use ${path}: ${excluded}` : `Failed to find physical volume "${path}".`);
  const found = candidate(lvm, path);
  return { ...found, label, pv: found.group && memberAt(lvm, admit(lvm, found.group, WRITE), path) };
}

function pvresize(lvm: Session, path: string): void {
  const found = existing(lvm, path);
  const { label, device, group, pv } = found;
  const size = sizeFor(lvm, found, label.dataStart);
  if (group && pv) {
    const extents = Math.floor((size - pv.dataStart) / group.vg.extentSize);
    const used = usedAreas(group.vg, pv);
    if (used.some((area) => area.start + area.extents > extents))
      throw new Failure(
        `${path}: cannot resize to ${extents} extents as ${extentsIn(used) > extents ? extentsIn(used) : 'later ones'} are allocated.`,
      );
    Object.assign(pv, { size, extents });
    commit(lvm, group);
  } else if (!lvm.change((host) => writeLabel(host, device, { ...label, uuid: label.signature.uuid, size })))
    throw new Failure(writeError(device));
}

function member(lvm: Session, path: string): { group: Group; pv: PhysicalVolume } {
  const { group, pv } = existing(lvm, path);
  if (!group || !pv) throw new Failure(`Physical volume ${path} not in a volume group.`);
  return { group, pv };
}

function pvchange(lvm: Session, path: string): void {
  const { group, pv } = member(lvm, path);
  pv.allocatable = lvm.flag('allocatable') ?? pv.allocatable;
  pv.tags = retagged(lvm, pv.tags);
  commit(lvm, group);
}

/** Changes each PV, and tells how many were and weren't. */
const counted = (change: typeof pvchange, total: (done: number, left: number) => string) => async (lvm: Session) => {
  let done = 0;
  await lvm.each(lvm.given.operands, (path) => {
    change(lvm, path);
    lvm.say(`Physical volume "${path}" changed`);
    done++;
  });
  lvm.say(total(done, lvm.given.operands.length - done));
};

/** The data changes places in one step at the end, so that an interrupted move leaves all where it was. */
async function pvmove(lvm: Session): Promise<void> {
  const [path = '', ...targets] = lvm.given.operands;
  const { group, pv } = member(lvm, path);
  const { vg } = group;
  const only = splitName(lvm.given.value('name') ?? '').findLast(Boolean);
  if (vg.cluster && !only) throw new Failure('pvmove in a shared VG requires a named LV.');
  const moved = vg.lvs.filter((lv) => (only ?? lv.name) === lv.name && lv.segments.some((area) => area.pv === pv.uuid));
  if (moved.length === 0) throw new Failure(`No data to move for ${vg.name}.`);
  const space = spaceOn(lvm, group, targets).filter((area) => area.pv !== pv.uuid);
  if (space.length === 0) throw new Failure('No extents available for allocation.');
  const free = extentsIn(space);
  const plans = moved.map((lv) => {
    requireLock(lvm, vg, lv, 'ex');
    const segments: Area[] = [];
    for (const area of lv.segments) {
      if (area.pv === pv.uuid) allocate(segments, area.extents, space);
      else append(segments, area);
    }
    return { lv, segments };
  });
  lvm.say(`${path}: Moved: 0.00%`);
  await lvm.flush();
  await lvm.process.sleep(Math.ceil(((free - extentsIn(space)) * vg.extentSize) / MOVED_BYTES_PER_MS));
  requireUnchanged(lvm, group);
  for (const { lv, segments } of plans) {
    requireLock(lvm, vg, lv, 'ex');
    const source = extentsPlace(lvm, group, lv);
    lv.segments = segments;
    if (
      ioFailure(source, 'read') ??
      lvm.change((host) => writeRange(extentsPlace(host, group, lv), WHOLE, readRange(source, WHOLE)))
    )
      throw new Failure('ABORTING: Mirror percentage check failed.');
  }
  commit(lvm, group, moved);
  lvm.say(`${path}: Moved: 100.00%`);
}

const volumes = (count: number) => `${count} physical volume${count === 1 ? '' : 's'}`;
const ON_PVS = { synopsis: ['PV ...'], fits: takes(1) };

export const physicalCommands: Commands = {
  pvcreate: {
    ...ON_PVS,
    summary: 'Make devices physical volumes',
    options: [
      FORCE,
      SET_SIZE,
      '-u, --uuid=String  the UUID of a lost PV',
      '--restorefile=String  the backup that has it',
      '--norestorefile  a UUID without a backup',
    ],
    run: pvcreate,
  },
  pvremove: {
    ...ON_PVS,
    summary: 'Wipe the labels of physical volumes',
    options: [FORCE],
    async run(lvm) {
      if (lvm.given.count('force') < 2) await lockGlobal(lvm, 'ex');
      await lvm.each(lvm.given.operands, (path) => pvremove(lvm, path));
    },
  },
  pvresize: {
    ...ON_PVS,
    summary: 'Fit physical volumes to their devices',
    options: [SET_SIZE],
    run: counted(
      pvresize,
      (done, left) => `${done} physical volume(s) resized or updated / ${left} physical volume(s) not resized`,
    ),
  },
  pvchange: {
    summary: 'Change physical volumes',
    synopsis: ['-x|--allocatable y|n PV ...', '--addtag|--deltag Tag PV ...'],
    options: ['-x, --allocatable=y|n  whether LVs may get its extents', ...TAGS],
    fits: (given) => takes(1)(given) && ['allocatable', 'addtag', 'deltag'].some(given.has),
    run: counted(pvchange, (done, left) => `${volumes(done)} changed / ${volumes(left)} not changed`),
  },
  pvmove: {
    summary: 'Move extents to other physical volumes',
    synopsis: ['PV [ PV ... ]'],
    options: ['-n, --name=LV  only those of this LV', '--atomic  all LVs or none, as it always is here'],
    fits: takes(1),
    run: pvmove,
  },
};
