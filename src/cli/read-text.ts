import { readFileSync } from 'node:fs';
import { decodeText } from '../text/decode';
import { CliError } from './cli-error';

/** The text of a file, or of standard input for `-`, however an editor or PowerShell has encoded it. Throws CliError. */
export const readText = (file: string): string => read(file, decodeText);

/** Throws CliError. */
export const readBytes = (file: string): Uint8Array => read(file, (bytes) => bytes);

function read<Content>(file: string, decode: (bytes: Uint8Array) => Content): Content {
  try {
    return decode(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new CliError(`can't read ${file}: ${error.message}`);
  }
}
