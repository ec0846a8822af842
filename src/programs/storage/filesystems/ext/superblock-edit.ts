import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { RawDevice } from '../../storage-utils/raw-device';
import { alter, type Found, filesystemOn } from '../device';
import { BAD_MAGIC, cannotOpen, describeOccupant, LABEL_LENGTH, NO_SUPERBLOCK } from './messages';

export async function openExt(process: Process, program: string, path: string): Promise<[RawDevice, Found]> {
  const disk = await RawDevice.open(
    process,
    path,
    (reason) => `${cannotOpen(program, path, reason)}\n${NO_SUPERBLOCK}`,
  );
  const found = filesystemOn(disk, 'ext');
  if (found) return [disk, found];
  await process.stderr.write(`${cannotOpen(program, path, BAD_MAGIC)}\n`);
  await process.stdout.write(describeOccupant(disk));
  refuse();
}

export async function save(disk: RawDevice, program: string, change: Parameters<typeof alter>[1]): Promise<void> {
  const failure = await alter(disk, change);
  if (failure) refuse(cannotOpen(program, disk.path, failure));
}

export async function shortened({ stderr }: Process, label = ''): Promise<string> {
  if (label.length > LABEL_LENGTH) await stderr.write('Warning: label too long, truncating.\n');
  return label.slice(0, LABEL_LENGTH);
}
