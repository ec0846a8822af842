import { errorText, normalizePath, peekInode, volumeAt } from '../../../machine/files';
import { syncAll } from '../../../storage/cache';
import { fsync, syncFilesystem } from '../../../storage/fsync';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { awaitSlowDisk, patiently } from './access';

/** sync of coreutils. Of a disk that refuses it tells only where a file is named. */
export const sync = program(gnu(optionList(harmless('-d, --data'), '-f, --file-system')), async (process, options) => {
  await awaitSlowDisk(process);

  const missing = options.operands.filter((file) => !peekInode(process.machine, normalizePath(file, process.cwd)));
  if (options.operands.length === 0) await patiently(process, (world, machine) => syncAll(world, machine) || 'blocked');

  const save = options.has('file-system') ? syncFilesystem : fsync;
  let status = 0;
  for (const file of options.operands) {
    const path = normalizePath(file, process.cwd);
    const isMissing = missing.includes(file);
    if (!isMissing) await patiently(process, (world, machine) => save(world, machine, path));

    const hasFailed = volumeAt(process.machine, path)?.failure || !peekInode(process.machine, path);
    if (!hasFailed) continue;

    await process.stderr.write(
      `sync: error ${isMissing ? 'opening' : 'syncing'} '${file}': ${errorText[isMissing ? 'ENOENT' : 'EIO']}\n`,
    );
    status = 1;
  }
  return status;
});
