import { notSimulated } from '../../../kernel/support';
import { devicePath } from '../../../storage/devices';
import { deviceOf, loadVolume } from '../../../storage/lvm/mapper';
import { type Group, writeGroup } from '../../../storage/lvm/metadata';
import { hasDuplicates } from '../../../storage/lvm/scan';
import type { LogicalVolume, Move, VolumeGroup } from '../../../world/lvm';
import type { BlockDevice } from '../../../world/storage';
import { keepBackups } from './backup';
import { LvmError, type Session } from './session';

export const writeError = (device: BlockDevice): string =>
  `Error writing device ${devicePath(device)} at 4096 length 512.`;

export const duplicatesError = (vgName: string): LvmError =>
  new LvmError(`Cannot update volume group ${vgName} with duplicate PV devices.`);

/** Makes sure that a group is on its disks as it was read: somebody else may have changed it while this command waited. */
export function requireUnchanged(lvm: Session, group: Group): VolumeGroup | undefined {
  const { name, uuid, seqno } = group.vg;
  const found = lvm.scan(true);
  const present = found.groups.find(({ vg }) => vg.uuid === uuid)?.vg;
  // A new group's PVs were checked as they were found. One that is made on DRBD shows on the disk below only later.
  if (seqno > 0 && hasDuplicates(lvm.scan(), group)) throw duplicatesError(name);
  if (!lvm.isTest && (present?.seqno ?? 0) !== seqno)
    throw new LvmError(`Volume group "${name}" was changed by another command.`, `Failed to write VG ${name}.`);
  return present;
}

/** A move's plan holds only while its LVs and PVs stay as they are. */
function requireMovesIntact(before: VolumeGroup | undefined, vg: VolumeGroup): void {
  const layoutIn = (group: VolumeGroup | undefined, uuid: string) =>
    JSON.stringify(group?.lvs.find((lv) => lv.uuid === uuid)?.segments);
  const isIntact = ({ volumes, reserved }: Move) =>
    volumes.every(({ uuid }) => layoutIn(before, uuid) === layoutIn(vg, uuid)) &&
    reserved.every(({ pv }) => vg.pvs.some(({ uuid }) => uuid === pv));
  if (vg.moves && !vg.moves.every(isIntact)) throw new LvmError(notSimulated('This change during a pvmove'));
}

/** Writes a group's changed metadata, and reloads those of these LVs that are active on this host. */
export function commit(lvm: Session, group: Group, changed: readonly LogicalVolume[] = []): void {
  const { vg } = group;
  if (lvm.config.isOn('global/metadata_read_only'))
    throw new LvmError('Operation prohibited while global/metadata_read_only is set.');
  const before = requireUnchanged(lvm, group);
  requireMovesIntact(before, vg);
  const refusing = lvm.change((host) => writeGroup(host, group));
  if (refusing)
    throw new LvmError(
      writeError(refusing),
      `Failed to write metadata to ${devicePath(refusing)}.`,
      `Failed to write VG ${vg.name}.`,
    );
  for (const lv of changed) if (deviceOf(lvm.machine, vg, lv)) lvm.change((host) => loadVolume(host, group, lv));
  keepBackups(lvm, before, vg);
}
