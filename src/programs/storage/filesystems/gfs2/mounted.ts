import { entryOf } from '../../../../kernel/records';
import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { RawDevice } from '../../storage-utils/raw-device';
import { alter, filesystemOn, isReadOnly, type Layout, mountNamed } from '../device';
import { FAILED } from './call';

/** Both programs work through a mount, and so wait for its cluster locks. `status`: where the path is no mount of GFS2. */
export async function openMounted(process: Process, path: string, status: number) {
  const notMounted = () => refuse(`${path}: not a mounted gfs2 file system`, status);
  const complaint = (reason: string) => `Error looking up mount '${path}': ${reason}`;
  const mount = mountNamed(process, path, 'gfs2', complaint, FAILED) ?? notMounted();
  const disk = await RawDevice.open(process, mount.source, complaint, FAILED);
  await process.until(
    ({ machines }) => !entryOf(machines[process.machineName]?.volumes, disk.device.name)?.waiting || undefined,
  );
  const save = async (change: Partial<Layout>) => {
    const failure = isReadOnly(mount) ? 'Read-only file system' : await alter(disk, change);
    if (failure) refuse(`${path}: ${failure}`, FAILED);
  };
  return { mount, disk, found: filesystemOn(disk, 'gfs2') ?? notMounted(), save };
}
