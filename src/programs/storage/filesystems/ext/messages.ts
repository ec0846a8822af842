import { profileOf } from '../../../../machine/distribution/profile';
import { localTime, machineZone } from '../../../../machine/localtime';
import { readQuantity } from '../../../../machine/quantity';
import { ctime } from '../../../../pacemaker/time';
import type { Process } from '../../../../shell/process';
import { imageSize } from '../../../kit/size';
import { isUuid, newUuid, type RawDevice } from '../../storage-utils/raw-device';
import { filesystemOn } from '../device';
import { superblockOf } from './superblock';

export const LABEL_LENGTH = 16;
export const BAD_MAGIC = 'Bad magic number in super-block';
export const NO_SUPERBLOCK = "Couldn't find valid filesystem superblock.";

export const banner = (process: Process, program: string): string =>
  `${program} ${profileOf(process.machine).e2fsprogs.version}\n`;
export const cannotOpen = (program: string, path: string, reason: string): string =>
  `${program}: ${reason} while trying to open ${path}`;
export const shownTime = ({ machine }: Process, time: number): string =>
  ctime(time, localTime(time, machineZone(machine)).offsetMinutes);

/** What lies on a device, as all of e2fsprogs tell it; empty for nothing. */
export function describeOccupant(disk: RawDevice): string {
  const content = disk.content();
  if (content?.kind === 'partitions') return `Found a ${content.scheme} partition table in ${disk.path}\n`;
  const { type, label } = disk.visibleSignature ?? {};
  const own = !disk.mirrorMark && filesystemOn(disk, 'ext');
  const created = own ? `\tcreated on ${shownTime(disk.process, superblockOf(own).created)}\n` : '';
  return type ? `${disk.path} contains a ${type} file system${label ? ` labelled '${label}'` : ''}\n${created}` : '';
}

/** In bytes. A bare number counts blocks. */
export function readSize(text: string, blockSize: number): number | undefined {
  return readQuantity(text, { units: { ...imageSize.units, '': blockSize, s: 512 }, anyCase: true });
}

export function readUuid(process: Process, text: string): string | undefined {
  if (text === 'random' || text === 'time') return newUuid(process);
  return isUuid(text) ? text.toLowerCase() : undefined;
}
