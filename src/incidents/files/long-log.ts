/** A long log is read again from its source whenever it is needed, so that it is never in memory whole. */

import { concatenated } from '../../machine/bytes';
import { MEGABYTE } from '../limits';
import { readStamp } from '../logs/stamp';
import { IncidentError } from '../problems';
import { gunzipped } from './decompress';

/** Each call starts from the beginning. A chunk may be overwritten by the next. */
export type Chunks = () => Iterable<Uint8Array>;

const LONG_BYTES = 4 * MEGABYTE;
const HEAD_BYTES = 4_096;

/** The chunks of a long log, plain or gzipped, that need not be loaded. Null for any other file. */
export function asLongLog(path: string, size: number, stored: Chunks): { chunks: Chunks; isPacked: boolean } | null {
  if (isLongLog(size, stored)) return { chunks: stored, isPacked: false };
  const chunks = () => gunzipped(stored(), path);
  try {
    return isLongLog(size, chunks) ? { chunks, isPacked: true } : null;
  } catch (error) {
    // It is in another format or damaged, which shows when it is unpacked.
    if (error instanceof IncidentError) return null;
    throw error;
  }
}

/** Whether a file of this size is a long log in a byte-wide encoding. Reads only its beginning. */
export function isLongLog(size: number, chunks: Chunks): boolean {
  if (size <= LONG_BYTES) return false;
  let head: Uint8Array = new Uint8Array();
  for (const chunk of chunks()) {
    head = concatenated([head, chunk.subarray(0, HEAD_BYTES - head.length)]);
    if (head.length === HEAD_BYTES) break;
  }
  const rows = new TextDecoder().decode(head).split('\n');
  // The header of an archive has zeros, and so has UTF-16.
  return !head.includes(0) && rows.filter((row) => readStamp(row)).length > rows.length / 2;
}
