import { writeContent } from '../../../../storage/io';
import { probe } from '../../../../storage/udev';
import { type Command, FORCE } from '../command';
import { writeError } from '../commit';
import { lockGlobal } from '../locks';
import { LvmError, type Session } from '../session';
import { noteDevice } from './devices-file';
import { candidate, ON_PVS, requireUnused } from './physical';

async function pvremove(lvm: Session, path: string): Promise<void> {
  const found = candidate(lvm, path);
  const { device, group } = found;
  if (!found.label) throw new LvmError(`No PV found on device ${path}.`);
  if (group) {
    const used = `PV ${path} is used by VG ${group.vg.name}`;
    const kept = `${path}: physical volume label not removed.`;
    if (lvm.given.count('force') < 2)
      throw new LvmError(
        `${used} so please use vgreduce first.`,
        '(If you are certain you need pvremove, then confirm by using --force twice.)',
        kept,
      );
    lvm.warn(`WARNING: ${used}.`);
    await lvm.confirm(`Really WIPE LABELS from physical volume "${path}" of volume group "${group.vg.name}"`, kept);
  }
  requireUnused(lvm, found);
  if (lvm.change((host) => writeContent({ ...host, device }, null)))
    throw new LvmError(writeError(device), `Failed to wipe existing label(s) on ${path}.`);
  lvm.change(({ world, machine }) => probe(world, machine, device.name));
  noteDevice(lvm, path);
  lvm.say(`Labels on physical volume "${path}" successfully wiped.`);
}

export const pvremoveCommand: Command = {
  ...ON_PVS,
  summary: 'Wipe the labels of physical volumes',
  options: [FORCE],
  async run(lvm) {
    if (lvm.given.count('force') < 2) await lockGlobal(lvm, 'ex');
    await lvm.each(lvm.given.operands, (path) => pvremove(lvm, path));
  },
};
