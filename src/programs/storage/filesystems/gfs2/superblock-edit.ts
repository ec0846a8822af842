import { refuse } from '../../../kit/errors';
import type { RawDevice } from '../../storage-utils/raw-device';
import { alter, type Found, labelled } from '../device';
import type { Superblock } from './superblock';

export const [EX_USAGE, EX_DATAERR, EX_IOERR] = [64, 65, 74];
export const NOT_GFS2 = 'Device does not contain a GFS or GFS2 file system';

/** The lock table is also the label. */
export async function save(
  disk: RawDevice,
  { signature }: Found,
  superblock: Superblock,
  uuid = signature.uuid,
): Promise<void> {
  const failure = await alter(disk, { superblock, signature: labelled({ ...signature, uuid }, superblock.locktable) });
  if (failure) refuse(`write_super: ${failure}`, EX_IOERR);
}
