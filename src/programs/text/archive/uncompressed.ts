import { bytesOf, textOf } from '../../../machine/bytes';
import { FileError, lookup } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { absolute, openOperand } from '../../system/coreutils/common';
import { CodecError, isPackedBy, unpackWith } from './codec';
import { complaintOf } from './compressor';
import { gzip } from './gzip';

/** The text of an operand, whether gzip has compressed it or not. After a failure it prints gzip's error and gives undefined. */
export async function readUncompressed(process: Process, operand: string): Promise<string | undefined> {
  const inode = operand === '-' ? undefined : lookup(process.machine, absolute(process, operand));
  if (inode?.kind === 'directory') return '';

  const isAsNamed = operand === '-' || inode !== undefined || operand.endsWith(gzip.suffix);
  const name = isAsNamed ? operand : operand + gzip.suffix;
  try {
    const text = await (await openOperand(process, name)).readAll();
    const bytes = bytesOf(text);
    return isPackedBy(gzip, bytes) ? textOf(unpackWith(gzip, bytes)) : text;
  } catch (error) {
    if (error instanceof FileError) await process.stderr.write(`gzip: ${name}: ${error.text}\n`);
    else if (error instanceof CodecError) await process.stderr.write(complaintOf(gzip, name, error)[0]);
    else throw error;
    return undefined;
  }
}
