import { writeBackup } from '../backup';
import type { Command } from '../command';
import { LvmError, type Session } from '../session';
import { eachGroup, READ } from '../targets';
import { FILE, fileFor } from './backups';

function vgcfgbackup(lvm: Session): Promise<void> {
  const written = new Set<string>();
  return eachGroup(lvm, READ, ({ vg }) => {
    const path = fileFor(lvm, vg.name);
    if (written.has(path))
      throw new LvmError('VGs must be backed up into different files. Use %s in filename for VG name.');
    written.add(path);
    writeBackup(lvm, path, vg, 'after');
    lvm.say(`Volume group "${vg.name}" successfully backed up.`);
  });
}

export const vgcfgbackupCommand: Command = {
  summary: 'Save the metadata of volume groups',
  synopsis: ['[ VG ... ]'],
  options: [FILE, '--foreign  also of other hosts'],
  run: vgcfgbackup,
};
