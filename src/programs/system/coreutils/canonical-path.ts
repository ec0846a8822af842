import { FileError, normalizePath, realPath, stat } from '../../../machine/files';
import type { Process } from '../../../shell/process';

export function canonicalPath(
  process: Process,
  path: string,
  mustExist: boolean,
  mayMiss: boolean,
): string | undefined {
  try {
    if (mustExist) stat(process.machine, path, { as: process.credentials });
    return realPath(process.machine, path, { as: process.credentials });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return mayMiss && error.code === 'ENOENT' ? normalizePath(path) : undefined;
  }
}
