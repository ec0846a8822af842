/** A log's text, piece by piece, so that a large log is never in memory as one string. */

import { concatenated } from '../../machine/bytes';
import { decodeText } from '../../text/decode';
import type { GivenFile } from '../files/unpack';

export type LogFile = GivenFile | (Omit<GivenFile, 'bytes'> & { readonly text: string });

const PIECE_BYTES = 32_768;
const LINE_FEED = 10;

/** A log may hold any bytes, such as the half-written line of a node that lost its power. */
export const textIn = (bytes: Uint8Array): string => decodeText(bytes, 'utf-8');

/** Each piece consists of whole rows. */
export function* piecesOf(...files: readonly LogFile[]): Generator<string> {
  for (const file of files) {
    if ('text' in file) {
      yield file.text;
      continue;
    }
    const { bytes, chunks } = file;
    // UTF-16 cannot be cut at a single byte.
    if ((bytes[0] ?? 0) >= 0xfe || bytes.subarray(0, 2).includes(0)) yield textIn(bytes);
    else yield* piecesIn(chunks?.() ?? [bytes]);
  }
}

function* piecesIn(chunks: Iterable<Uint8Array>): Generator<string> {
  const pending: Uint8Array[] = [];
  for (const chunk of chunks) {
    const rowsEnd = chunk.lastIndexOf(LINE_FEED) + 1;
    for (let start = 0; start < rowsEnd;) {
      // A row that began in an earlier chunk is a piece by itself, so that only it is copied.
      const end = chunk.indexOf(LINE_FEED, pending.length > 0 ? start : start + PIECE_BYTES) + 1 || rowsEnd;
      const rows = chunk.subarray(start, end);
      yield textIn(pending.length > 0 ? concatenated([...pending.splice(0), rows]) : rows);
      start = end;
    }
    if (rowsEnd < chunk.length) pending.push(chunk.slice(rowsEnd));
  }
  if (pending.length > 0) yield textIn(concatenated(pending));
}

export function* rowsOf(file: LogFile): Generator<string> {
  for (const piece of piecesOf(file)) yield* (piece.endsWith('\n') ? piece.slice(0, -1) : piece).split('\n');
}

export function rowCount(file: LogFile): number {
  let count = 0;
  for (const _ of rowsOf(file)) count++;
  return count;
}

/** A copy of a part of a piece. JavaScript engines keep the whole piece alive for as long as a mere slice of it is. */
export const detached = (text: string): string => ` ${text}`.slice(1);
