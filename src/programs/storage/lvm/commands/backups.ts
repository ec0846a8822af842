import { normalizePath, readFile } from '../../../../machine/files';
import { ParseError, parseText, type Section } from '../../../../storage/lvm/text';
import type { VolumeGroup } from '../../../../world/lvm';
import { backupPath, groupIn } from '../backup';
import { LvmError, type Session } from '../session';

export const FILE = '-f, --file=String  instead of /etc/lvm/backup/VG; %s stands for the VG';

export const fileFor = ({ given, process }: Session, vg: string) =>
  normalizePath((given.value('file') ?? backupPath(vg)).replace('%s', vg), process.cwd);

export function readBackup({ machine }: Session, path: string): { tree: Section; vg: VolumeGroup } {
  try {
    const tree = parseText(readFile(machine, path));
    return { tree, vg: groupIn(tree) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new LvmError(error.message, "Couldn't read volume group metadata from file.");
  }
}
