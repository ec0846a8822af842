import { randomUUID } from 'node:crypto';
import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  lstatSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';

/** Where /dev/stdout leads. The file behind it is open in the shell, which would go on writing to a replaced one. */
const DESCRIPTOR = /^\/(dev|proc\/.+)\/fd\/\d+$/;

/**
 * Writes a file so that a crash or a full disk leaves either its old or its new contents. It keeps its mode and owner, and a
 * symbolic link keeps pointing to it. `mode` is for a new file. Throws the system's errors.
 *
 * The package write-file-atomic doesn't do: it ignores a short write, and so puts a truncated file in place on a full disk.
 */
export function replaceFile(name: string, content: string | Uint8Array, mode = 0o666): void {
  const old = statSync(name, { throwIfNoEntry: false });
  const path = finalPath(name);
  if (DESCRIPTOR.test(path) || (old && !old.isFile())) {
    writeFileSync(name, content, { flag: 'a' });
    return;
  }

  // A rename would ignore the file's write protection.
  if (old) accessSync(path, constants.W_OK);

  const temporary = join(dirname(path), `.quorate-${randomUUID()}`);
  try {
    writeFileSync(temporary, content, { flag: 'wx', mode: old ? 0o600 : mode, flush: true });
    if (old) copyPermissions(old, temporary);
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** The path without symbolic links. Unlike `realpath`, it accepts a file that doesn't exist yet. */
export function finalPath(name: string): string {
  // This throws for links in a circle.
  statSync(name, { throwIfNoEntry: false });

  const folder = realpathSync.native(dirname(name));
  const path = join(folder, basename(name));
  if (DESCRIPTOR.test(path) || !lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path;

  const target = readlinkSync(path);
  return finalPath(isAbsolute(target) ? target : folder + sep + target);
}

function copyPermissions({ uid, gid, mode }: Stats, path: string): void {
  const changes = [() => chownSync(path, -1, gid), () => chownSync(path, uid, -1), () => chmodSync(path, mode)];
  for (const change of changes) {
    try {
      change();
    } catch (error) {
      // Only root may give a file away, and some file systems have neither owners nor modes.
      if (!['EPERM', 'EINVAL', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}
