import CRC32 from 'crc-32';
import { Inflate } from 'fflate';
import { AmbiguousEncodingError, decodeText } from '../../text/decode';
import { FILES } from './mistakes';
import { LabError, problemIn } from './problem';

/**
 * Reads a zip by its central directory. fflate's `unzipSync` can't stop an entry that unpacks to more than it declares, and its
 * streaming `Unzip` takes the headers of a zip inside an entry, such as a .docx, for those of the outer one.
 * Neither checks a CRC. No CRC covers the names or the directory, so those are compared with the zip's other records of them.
 */

export interface ZipEntry {
  readonly path: string;
  /** Its encoding can't be told, so `path` has U+FFFD for the letters in doubt. */
  readonly isPathUnclear?: true;
  /** As declared. `read` never gives more. */
  readonly size: number;
  /** When it was last changed, in Unix ms. Most zips name no time zone, and are read as UTC. */
  readonly time: number;
  /** Throws LabError. Without `bunzip`, an entry that is compressed with bzip2 counts as damaged. */
  read(bunzip?: (data: Uint8Array) => Uint8Array): Uint8Array;
}

const SIGNATURES = { local: 0x04034b50, entry: 0x02014b50, end: 0x06054b50, end64Locator: 0x07064b50 };
const [STORED, DEFLATED, BZIP2] = [0, 8, 12];
const [ZIP64_FIELD, UNIX_TIME_FIELD] = [1, 0x5455];
const END_BYTES = 22;
const COMMENT_MAX = 0xffff;
/** Stands for a number that is in the entry's Zip64 field. */
const IN_ZIP64 = 0xffffffff;
/** Data may expand a thousandfold, so it is unpacked in small steps. */
const CHUNK_BYTES = 4096;

/** Also true of one that was cut short within its signature. */
export const isZip = ([first, second = 0x4b, third = 0]: Uint8Array): boolean =>
  first === 0x50 && second === 0x4b && third < 9;

/** `name` identifies the zip in error messages. Throws LabError. */
export function zipEntries(bytes: Uint8Array, name: string): ZipEntry[] {
  const damaged = () => new LabError([problemIn(name, FILES.damaged())]);
  const slice = (at: number, length: number) => {
    if (at < 0 || at + length > bytes.length) throw damaged();
    return bytes.subarray(at, at + length);
  };
  const number = (at: number, length: number) => slice(at, length).reduceRight((sum, byte) => sum * 256 + byte, 0);

  let end = bytes.length - END_BYTES;
  while (number(end, 4) !== SIGNATURES.end) if (--end < bytes.length - END_BYTES - COMMENT_MAX) throw damaged();
  const end64 = end >= 20 && number(end - 20, 4) === SIGNATURES.end64Locator ? number(end - 12, 8) : null;
  const count = end64 === null ? number(end + 10, 2) : number(end64 + 32, 8);
  let at = end64 === null ? number(end + 16, 4) : number(end64 + 48, 8);

  const entries: ZipEntry[] = [];
  while (entries.length < count) {
    if (number(at, 4) !== SIGNATURES.entry) throw damaged();
    const [isEncrypted, method, crc] = [number(at + 8, 2) & 1, number(at + 10, 2), number(at + 16, 4)];
    const extra = at + 46 + number(at + 28, 2);
    const extraEnd = extra + number(at + 30, 2);
    const fieldAt = (id: number) => {
      let field = extra;
      while (field + 4 <= extraEnd && number(field, 2) !== id) field += 4 + number(field + 2, 2);
      return field;
    };
    const [zip64, stamp] = [fieldAt(ZIP64_FIELD), fieldAt(UNIX_TIME_FIELD)];
    const time = stamp + 9 <= extraEnd ? number(stamp + 5, 4) * 1000 : dosTime(number(at + 14, 2), number(at + 12, 2));
    let wide = 0;
    const [size = 0, packed = 0, header = 0] = [24, 20, 42].map((field) =>
      number(at + field, 4) === IN_ZIP64 ? number(zip64 + 4 + 8 * wide++, 8) : number(at + field, 4),
    );
    const path = slice(at + 46, extra - at - 46);
    const localPath = slice(header + 30, number(header + 26, 2));
    if (number(header, 4) !== SIGNATURES.local || path.join() !== localPath.join()) throw damaged();

    const read: ZipEntry['read'] = (bunzip) => {
      if (isEncrypted) throw damaged();
      const data = slice(header + 30 + number(header + 26, 2) + number(header + 28, 2), packed);
      const other = method === BZIP2 ? bunzip : undefined;
      const content = method === STORED ? data : method === DEFLATED ? inflated(data, size) : other?.(data);
      if (content?.length !== size || CRC32.buf(content) >>> 0 !== crc) throw damaged();
      return content;
    };
    entries.push({ ...nameOf(path), size, time, read });
    at = extraEnd + number(at + 32, 2);
  }
  // Otherwise the count is wrong, or this is the end of a zip inside one that was cut short.
  if (at !== (end64 ?? end)) throw damaged();
  return entries;
}

const dosTime = (date: number, time: number) =>
  Date.UTC(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31, time >> 11, (time >> 5) & 63, (time & 31) * 2);

/** Null if the data is damaged or has more than `size` bytes. */
function inflated(data: Uint8Array, size: number): Uint8Array | null {
  const content = new Uint8Array(size);
  let filled = 0;
  const stream = new Inflate((part) => {
    content.set(part, filled);
    filled += part.length;
  });
  try {
    for (let at = 0; at < data.length; at += CHUNK_BYTES)
      stream.push(data.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= data.length);
  } catch (error) {
    // fflate's errors have no class, but a code.
    if (error instanceof RangeError || (error instanceof Error && 'code' in error)) return null;
    throw error;
  }
  return content.subarray(0, filled);
}

/** Zips from Windows and macOS do not declare the encoding of names. */
function nameOf(bytes: Uint8Array): Pick<ZipEntry, 'path' | 'isPathUnclear'> {
  try {
    return { path: decodeText(bytes, 'windows-1252') };
  } catch (error) {
    if (!(error instanceof AmbiguousEncodingError)) throw error;
    return { path: decodeText(bytes, 'utf-8'), isPathUnclear: true };
  }
}
