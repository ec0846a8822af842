/** Unpacks archives and compressed files, whatever their names, within the limits. */

import { Gunzip } from 'fflate';
import { concatenated } from '../../../machine/bytes';
import { Bzip2Error, unpackBzip2 } from '../../../machine/bzip2/unpack';
import { crc32 } from '../../../machine/crc32';
import { readArchive } from '../../../programs/text/archive/format';
import { LabError } from '../../format/problem';
import { isZip, zipEntries } from '../../format/zip';
import { DEPTH_MAX, EXPANSION_MAX, MEGABYTE, UNPACKED_BYTES_MAX } from '../limits';
import { IncidentError } from '../problems';

export interface GivenFile {
  readonly path: string;
  readonly bytes: Uint8Array;
  /** When it was last changed, in Unix ms. */
  readonly time: number;
  /** It was in an archive or a folder, and not chosen by itself. */
  readonly isFromArchive: boolean;
}

/** Below this size any expansion is harmless. */
const SMALL_BYTES = 8 * MEGABYTE;
const GZIP_STEP = 4096;
const TAR_BLOCK = 512;

const UNREAD_FORMATS = {
  xz: [0xfd, 0x37, 0x7a, 0x58, 0x5a],
  zstd: [0x28, 0xb5, 0x2f, 0xfd],
  '7-Zip': [0x37, 0x7a, 0xbc, 0xaf],
  RAR: [0x52, 0x61, 0x72, 0x21, 0x1a],
};

const hasAt = (bytes: Uint8Array, at: number, mark: readonly number[]) =>
  mark.every((byte, index) => bytes[at + index] === byte);
const isBzip2 = (bytes: Uint8Array) => hasAt(bytes, 0, [0x42, 0x5a, 0x68]);
const isGzip = (bytes: Uint8Array) => hasAt(bytes, 0, [0x1f, 0x8b]);
const isTar = (bytes: Uint8Array) => hasAt(bytes, 257, [0x75, 0x73, 0x74, 0x61, 0x72]);

export class Unpacker {
  readonly files: GivenFile[] = [];
  /** What could not be unpacked. */
  readonly errors: IncidentError[] = [];
  readonly #onProgress: (fraction: number) => void;
  #unpacked = 0;

  constructor(onProgress: (fraction: number) => void) {
    this.#onProgress = onProgress;
  }

  /** Throws IncidentError if a limit is passed. */
  add(file: GivenFile, depth = 0): void {
    try {
      const inner = this.#open(file, depth === 0 ? this.#onProgress : () => {});
      if (!inner) this.files.push(file);
      else if (depth === DEPTH_MAX) throw new IncidentError('too-deep', file.path);
      for (const each of inner ?? []) this.add(each, depth + 1);
    } catch (error) {
      if (error instanceof Bzip2Error || error instanceof LabError)
        this.errors.push(new IncidentError('damaged', file.path));
      else if (error instanceof IncidentError && (error.kind === 'damaged' || error.kind === 'compression'))
        this.errors.push(error);
      else throw error;
    }
  }

  /** What a file contains; null for a plain one. */
  #open(file: GivenFile, onProgress: (fraction: number) => void): GivenFile[] | null {
    const { path, bytes } = file;
    const before = this.#unpacked;
    const reserve = (size: number, read: number) => {
      this.#unpacked = before + size;
      if (this.#unpacked > UNPACKED_BYTES_MAX || size > Math.max(SMALL_BYTES, EXPANSION_MAX * read))
        throw new IncidentError('expands-too-much', path);
      onProgress(read / bytes.length);
    };
    if (isTar(bytes)) return tarMembers(file);
    if (isBzip2(bytes)) return [{ ...file, bytes: unpackBzip2(bytes, reserve) }];
    if (isGzip(bytes)) return [{ ...file, bytes: gunzip(file, reserve) }];
    if (isZip(bytes)) {
      const entries = zipEntries(bytes, path);
      const declared = entries.reduce((sum, { size }) => sum + size, 0);
      reserve(declared, bytes.length);
      return entries.map((entry) => ({ ...file, path: entry.path, bytes: entry.read(), isFromArchive: true }));
    }
    for (const [format, mark] of Object.entries(UNREAD_FORMATS))
      if (hasAt(bytes, 0, mark)) throw new IncidentError('compression', path, format);
    return null;
  }
}

function tarMembers({ path, bytes }: GivenFile): GivenFile[] {
  const members = readArchive(bytes) ?? [];
  const last = members.at(-1)?.content;
  // `readArchive` stops silently at damage. A whole archive goes on with a block of zeros.
  const end = last ? last.byteOffset - bytes.byteOffset + Math.ceil(last.length / TAR_BLOCK) * TAR_BLOCK : 0;
  const closing = bytes.subarray(end, end + TAR_BLOCK);
  if (closing.length < TAR_BLOCK || closing.some((byte) => byte !== 0)) throw new IncidentError('damaged', path);
  return members
    .filter(({ kind }) => kind === 'file')
    .map(({ name, content, time }) => ({ path: name, bytes: content, time: time * 1000, isFromArchive: true }));
}

function gunzip({ path, bytes }: GivenFile, reserve: (size: number, read: number) => void): Uint8Array {
  const parts: Uint8Array[] = [];
  let [size, isJoined] = [0, false];
  const stream = new Gunzip((part) => {
    parts.push(part);
    size += part.length;
  });
  stream.onmember = () => {
    isJoined = true;
  };
  try {
    for (let at = 0; at < bytes.length; at += GZIP_STEP) {
      stream.push(bytes.subarray(at, at + GZIP_STEP), at + GZIP_STEP >= bytes.length);
      reserve(size, Math.min(at + GZIP_STEP, bytes.length));
    }
  } catch (error) {
    // fflate's errors have no class, but a code.
    if (error instanceof Error && 'code' in error) throw new IncidentError('damaged', path);
    throw error;
  }
  const content = concatenated(parts);
  // fflate doesn't compare the checksum.
  const expected = bytes.subarray(-8, -4).reduceRight((sum, byte) => sum * 256 + byte, 0);
  if (!isJoined && crc32(content) >>> 0 !== expected) throw new IncidentError('damaged', path);
  return content;
}
