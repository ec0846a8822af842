import { decodeCp949 } from './cp949';

/** A file is in no supported encoding. The message is shown to the user. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
}

/** Byte order marks and their encodings. */
const MARKS: readonly (readonly [encoding: string, mark: readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

/**
 * Text of a file as people save it: UTF-8, UTF-16 with a byte-order mark or without, or CP949, in which Korean Windows still
 * saves. Lines end with a line feed. Throws EncodingError.
 */
export function decodeText(bytes: Uint8Array): string {
  const marked = MARKS.find(([, mark]) => mark.every((byte, at) => bytes[at] === byte));
  const encodings = marked ? [marked[0]] : [...withoutMark(bytes), 'utf-8', 'cp949'];
  for (const encoding of encodings) {
    try {
      const text = encoding === 'cp949' ? decodeCp949(bytes) : new TextDecoder(encoding, { fatal: true }).decode(bytes);
      return text.replace(/\r\n?/g, '\n');
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
    }
  }
  throw new EncodingError('the file is neither UTF-8 nor UTF-16 nor CP949 text');
}

/** UTF-16 that begins with two letters of ASCII has a zero in every second byte. */
function withoutMark([first, second, third, fourth]: Uint8Array): string[] {
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return ['utf-16le'];
  if (first === 0 && second !== 0 && third === 0 && fourth !== 0) return ['utf-16be'];
  return [];
}
