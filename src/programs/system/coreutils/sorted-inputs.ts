import { FileError } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { complain, linesOf, openOperand, quoted, wrongCall } from './common';

export async function readBoth(process: Process, names: readonly string[]): Promise<[string[], string[]] | null> {
  const read: string[][] = [];
  for (const name of names) {
    try {
      read.push(linesOf(await (await openOperand(process, name)).readAll()));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `${name}: ${error.text}`);
      return null;
    }
  }
  return read as [string[], string[]];
}

/** Two operands, or the complaint about them. */
export async function twoOperands(process: Process, operands: readonly string[]): Promise<[string, string] | null> {
  const [first, second, extra] = operands;
  if (first !== undefined && second !== undefined && extra === undefined) return [first, second];
  await wrongCall(
    process,
    extra !== undefined
      ? `extra operand ${quoted(extra)}`
      : first === undefined
        ? 'missing operand'
        : `missing operand after ${quoted(first)}`,
  );
  return null;
}
