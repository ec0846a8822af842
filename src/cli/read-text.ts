import { readFileSync } from 'node:fs';
import { decodeText } from '../text/decode';
import { CliError } from './cli-error';

/** The text of a file, or of standard input for `-`, however an editor or PowerShell has encoded it. Throws CliError. */
export function readText(file: string): string {
  try {
    return decodeText(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new CliError(`can't read ${file}: ${error.message}`);
  }
}
