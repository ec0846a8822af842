/** A log's text, piece by piece, so that a large log is never in memory as one string. */

import { decodeText, EncodingError } from '../../text/decode';
import type { GivenFile } from '../files/unpack';

export type LogFile = GivenFile | (Omit<GivenFile, 'bytes'> & { readonly text: string });

const PIECE_BYTES = 32_768;
const LINE_FEED = 10;

/** A log may hold any bytes, such as the half-written line of a node that lost its power. */
export function textIn(bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    return new TextDecoder().decode(bytes).replace(/\r\n?/g, '\n');
  }
}

/** Each piece consists of whole rows. */
export function* piecesOf(...files: readonly LogFile[]): Generator<string> {
  for (const file of files) {
    if ('text' in file) {
      yield file.text;
      continue;
    }
    const { bytes } = file;
    // UTF-16 cannot be cut at a single byte.
    const isWide = (bytes[0] ?? 0) >= 0xfe || bytes.subarray(0, 2).includes(0);
    for (let start = 0; start < bytes.length; ) {
      const end = (!isWide && bytes.indexOf(LINE_FEED, start + PIECE_BYTES) + 1) || bytes.length;
      yield textIn(bytes.subarray(start, end));
      start = end;
    }
  }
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
