import { isBusy } from '../../../../storage/devices';
import { type Group, writeLabel } from '../../../../storage/lvm/metadata';
import { groupOf, type Scanned, UNLISTED } from '../../../../storage/lvm/scan';
import { memberAt } from '../allocation';
import { takes } from '../command';
import { duplicatesError, writeError } from '../commit';
import { lockGlobal } from '../locks';
import { newUuid } from '../names';
import { LvmError, type Session } from '../session';
import { MIB, readSize, sizeText } from '../sizes';
import { admit, WRITE } from '../targets';
import { confirmWiping } from '../wiping';
import { noteDevice } from './devices-file';

export const SET_SIZE = '--setphysicalvolumesize=Size[m|UNIT]  use only so much of the device';

/** A device that may get or lose a label, with the group that it is in. */
export function candidate(lvm: Session, path: string): Scanned & { group: Group | undefined } {
  const found = lvm.scan(true);
  const device = lvm.deviceAt(path, found);
  if (!device) throw new LvmError(`No device found for ${path}.`);
  if (device.excluded && device.excluded !== UNLISTED) throw new LvmError(`Cannot use ${path}: ${device.excluded}`);
  return { ...device, group: groupOf(found, device) };
}

export function requireUnused({ machine }: Session, { device, path, label }: Scanned): void {
  if (!isBusy(machine, device)) return;
  const busy = `Can't open ${path} exclusively.  Mounted filesystem?`;
  const unread = (length: number) => `Error opening device ${path} for reading at 0 length ${length}.`;
  throw new LvmError(
    busy,
    busy,
    ...(label ? [] : [unread(512), busy, unread(4096), `Cannot use ${path}: device has a signature`]),
  );
}

export function sizeFor({ given }: Session, { device, path }: Scanned, dataStart: number): number {
  const size = readSize(given.value('setphysicalvolumesize') ?? '') ?? device.size;
  if (size > device.size)
    throw new LvmError(`${path}: Requested size ${sizeText(size)} exceeds real size ${sizeText(device.size)}.`);
  if (size <= dataStart)
    throw new LvmError(`${path}: Size must exceed physical extent start of ${dataStart / 512} sectors.`);
  return size;
}

export async function initialize(lvm: Session, path: string, found: Scanned, uuid = newUuid(lvm)) {
  const { device, label } = found;
  const dataStart = Math.max(MIB, device.optimalIo ?? 0);
  const head = { uuid, size: sizeFor(lvm, found, dataStart), dataStart };
  requireUnused(lvm, found);
  if (!label) await confirmWiping(lvm, path, ({ world, machine }) => ({ world, machine, device }));
  if (!lvm.change((host) => writeLabel(host, device, head)))
    throw new LvmError(writeError(device), `Failed to write physical volume "${path}".`);
  lvm.say(`Physical volume "${path}" successfully created.`);
  return head;
}

/** Takes devices into a group that is about to be written; those that aren't PVs yet are made some. */
export async function addMembers(lvm: Session, { vg, devices }: Group, paths: readonly string[]): Promise<void> {
  const all = paths.map((path) => {
    const found = candidate(lvm, path);
    const taken = found.group?.vg.name;
    if (taken !== undefined)
      throw new LvmError(
        `Physical volume '${path}' is already in volume group '${taken}'`,
        `Unable to add physical volume '${path}' to volume group '${taken}'`,
        `${path}: physical volume not initialized.`,
      );
    requireUnused(lvm, found);
    if (lvm.scan().duplicates.some(({ label }) => label.signature.uuid === found.label?.signature.uuid))
      throw duplicatesError(vg.name);
    return found;
  });
  for (const [path, found] of new Map(all.map((each) => [each.path, each]))) {
    const { label, device } = found;
    const { uuid, size, dataStart } = label
      ? { ...label, uuid: label.signature.uuid }
      : await initialize(lvm, path, found);
    const extents = Math.floor((size - dataStart) / vg.extentSize);
    if (extents < 1)
      throw new LvmError(`${path}: Size must exceed minimum of ${(dataStart + vg.extentSize) / 512} sectors.`);
    if (!label || found.excluded) noteDevice(lvm, path);
    vg.pvs.push({ uuid, hint: path, size, dataStart, extents, allocatable: true, tags: [] });
    devices.set(uuid, device);
  }
}

/** A PV that is to be changed. */
export function existing(lvm: Session, path: string) {
  const { label, excluded } = lvm.deviceAt(path) ?? {};
  if (!label || excluded)
    throw new LvmError(excluded ? `Cannot use ${path}: ${excluded}` : `Failed to find physical volume "${path}".`);
  const found = candidate(lvm, path);
  return { ...found, label, pv: found.group && memberAt(lvm, admit(lvm, found.group, WRITE), path) };
}

/** Changes each PV, and tells how many were and weren't. */
export const counted =
  (change: (lvm: Session, path: string) => unknown, total: (done: number, left: number) => string) =>
  async (lvm: Session) => {
    await lockGlobal(lvm, 'sh');

    let done = 0;
    await lvm.each(lvm.given.operands, async (path) => {
      await change(lvm, path);
      lvm.say(`Physical volume "${path}" changed`);
      done++;
    });
    lvm.say(total(done, lvm.given.operands.length - done));
  };

export const ON_PVS = { synopsis: ['PV ...'], fits: takes(1) };
