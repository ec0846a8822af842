import { replaceFile } from '../classroom/server/replace-file';
import { CliError } from './cli-error';

/** Writes a file that the user asked for. If that fails, an earlier file stays as it was. Throws CliError. */
export function writeOutput(path: string, content: Uint8Array): void {
  try {
    replaceFile(path, content);
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new CliError(`can't write ${path}: ${error.message}`);
  }
}
