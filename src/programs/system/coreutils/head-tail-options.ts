import type { FileError } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import type { Process } from '../../../shell/process';
import type { ParsedArgs } from '../../kit/options';
import { headCount } from '../../kit/size';
import { complain, quoted } from './common';

export const counts = [
  '-n, --lines=VALUE',
  '-c, --bytes=VALUE',
  '-q, --quiet, --silent',
  '-v, --verbose',
  'zero: -z, --zero-terminated',
] as const;

/** How much of its files head or tail prints. */
export interface Amount {
  readonly unit: 'lines' | 'bytes';
  /** `-` (head: all but the last) or `+` (tail: from there on). */
  readonly sign: string;
  readonly count: number;
  readonly separator: string;
}

export async function amountOf(process: Process, options: ParsedArgs): Promise<Amount | null> {
  const unit =
    options.given.findLast(({ key }) => key === 'lines' || key === 'bytes')?.key === 'bytes' ? 'bytes' : 'lines';
  const given = options.value(unit) ?? '10';
  const sign = /^[-+]/.exec(given)?.[0] ?? '';
  const count = readQuantity(given.slice(sign.length), headCount);
  if (count === undefined) {
    await complain(process, `invalid number of ${unit}: ${quoted(given.slice(sign.length))}`);
    return null;
  }
  return { unit, sign, count, separator: options.has('zero') ? '\0' : '\n' };
}

/** Prints `==> name <==` before each file where that is wanted. */
export function headings(
  process: Process,
  options: ParsedArgs,
  files: readonly string[],
): (name: string) => Promise<void> {
  const last = options.given.findLast(({ key }) => key === 'quiet' || key === 'verbose')?.key;
  const wanted = last === undefined ? files.length > 1 : last === 'verbose';
  let first = true;
  return async (name) => {
    if (!wanted) return;
    await process.stdout.write(`${first ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`);
    first = false;
  };
}

export const complaint = (error: FileError, name: string) =>
  error.code === 'EISDIR'
    ? `error reading '${name}': ${error.text}`
    : `cannot open '${name}' for reading: ${error.text}`;

/** The digit that was given as an option; of `-5x` as the first word the letter. */
export function digitIn(argv: readonly string[]): string {
  const trailing = /^-\d+[bkmcqvz]*([^\d])/.exec(argv[1] ?? '');
  return trailing?.[1] ?? argv.find((word) => /^-\d/.test(word))?.charAt(1) ?? '';
}
