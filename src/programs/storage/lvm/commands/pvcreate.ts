import { normalizePath } from '../../../../machine/files';
import { UsageError } from '../../../kit/options';
import { type Command, FORCE } from '../command';
import { lockGlobal } from '../locks';
import { UUID } from '../names';
import { LvmError, type Session } from '../session';
import { readBackup } from './backups';
import { noteDevice } from './devices-file';
import { candidate, initialize, ON_PVS, SET_SIZE } from './physical';

/** The UUID that a lost PV is to get back. */
function restoredUuid(lvm: Session): string | undefined {
  const { given } = lvm;
  const [uuid, file] = [given.value('uuid'), given.value('restorefile')];
  if (uuid === undefined && file !== undefined) throw new UsageError('--uuid is required with --restorefile');
  if (uuid === undefined) return undefined;
  if (file === undefined && !given.has('norestorefile')) throw new UsageError('--restorefile is required with --uuid');
  if (given.operands.length > 1) throw new UsageError('Can only set uuid on one volume at once');
  if (!UUID.test(uuid)) throw new UsageError("Couldn't read uuid: incorrect number of characters.");
  if (
    file !== undefined &&
    !readBackup(lvm, normalizePath(file, lvm.process.cwd)).vg.pvs.some((pv) => pv.uuid === uuid)
  )
    throw new LvmError(`Can't find uuid ${uuid} in backup file ${file}`);
  return uuid;
}

async function pvcreate(lvm: Session): Promise<void> {
  const uuid = restoredUuid(lvm);
  const made: string[] = [];
  await lockGlobal(lvm, 'ex');
  await lvm.each(lvm.given.operands, async (path) => {
    const found = candidate(lvm, path);
    const holder = lvm.scan().pvs.find((pv) => pv.label.signature.uuid === uuid && pv.path !== found.path);
    if (holder) throw new LvmError(`UUID ${uuid} already in use on "${holder.path}".`);
    if (found.group) {
      const what = `physical volume "${path}" of volume group "${found.group.vg.name}"`;
      const kept = `${path}: physical volume not initialized.`;
      if (lvm.given.count('force') < 2) throw new LvmError(`Can't initialize ${what} without -ff`, kept);
      await lvm.confirm(`Really INITIALIZE ${what}`, kept);
      lvm.warn(`WARNING: Forcing physical volume creation on ${path} of volume group "${found.group.vg.name}".`);
    }
    await initialize(lvm, path, found, uuid);
    made.push(path);
  });
  for (const path of made) noteDevice(lvm, path);
}

export const pvcreateCommand: Command = {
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
};
