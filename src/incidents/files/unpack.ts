/** Unpacks archives and compressed files, whatever their names, within the limits. */

import { LabError } from '../../lab/format/problem';
import { isZip, zipEntries } from '../../lab/format/zip';
import { concatenated } from '../../machine/bytes';
import { Bzip2Error, unpackBzip2 } from '../../machine/bzip2/unpack';
import { ArchiveReader, isArchive } from '../../programs/text/archive/format';
import { DEPTH_MAX, UNPACKED_BYTES_MAX } from '../limits';
import { checkGivenSize, IncidentError } from '../problems';
import { beginsWith, type Codec, codecOf, expansionLimit } from './decompress';
import { type Chunks, isLongLog } from './long-log';
import { isBinaryJournal, isRelevant } from './relevance';

export interface GivenFile {
  readonly path: string;
  /** Empty for a long log, which has `chunks` instead. */
  readonly bytes: Uint8Array;
  readonly chunks?: Chunks;
  /** Its `chunks` are unpacked as they are read, so damage and their size show only then. */
  readonly isPacked?: boolean;
  /** When it was last changed, in Unix ms. */
  readonly time: number;
  /** It was in an archive or a folder, and not chosen by itself. */
  readonly isFromArchive: boolean;
}

export interface TextFile extends Omit<GivenFile, 'bytes'> {
  readonly text: string;
}

export interface Unpacked {
  readonly files: GivenFile[];
  /** What could not be unpacked. */
  readonly errors: IncidentError[];
  /** The paths of the binary journals in archives and folders. */
  readonly journals: string[];
}

const TAR_BLOCK = 512;

const UNREAD_FORMATS = {
  zstd: [0x28, 0xb5, 0x2f, 0xfd],
  '7-Zip': [0x37, 0x7a, 0xbc, 0xaf],
  RAR: [0x52, 0x61, 0x72, 0x21, 0x1a],
};

/** Throws IncidentError if a limit is passed. */
export async function unpack(
  given: readonly GivenFile[],
  onProgress: (fraction: number) => void = () => {},
): Promise<Unpacked> {
  checkGivenSize(given.map(({ bytes }) => bytes.length));
  const unpacker = new Unpacker(onProgress);
  await unpacker.addAll(given, 0, 0, 1);
  return unpacker;
}

class Unpacker implements Unpacked {
  readonly files: GivenFile[] = [];
  readonly errors: IncidentError[] = [];
  readonly journals: string[] = [];
  readonly #onProgress: (fraction: number) => void;
  #kept = 0;

  constructor(onProgress: (fraction: number) => void) {
    this.#onProgress = onProgress;
  }

  /** The files share the progress between `from` and `to`. */
  async addAll(files: readonly GivenFile[], depth: number, from: number, to: number): Promise<void> {
    const share = (to - from) / files.length;
    for (const [at, file] of files.entries()) await this.#add(file, depth, from + at * share, share);
  }

  async #add(file: GivenFile, depth: number, from: number, share: number): Promise<void> {
    if (file.isFromArchive && isBinaryJournal(file.path)) return void this.journals.push(file.path);
    try {
      const inner = await this.#open(file, (read) => this.#onProgress(from + (share * read) / file.bytes.length / 2));
      if (!inner) this.files.push(file);
      else if (depth === DEPTH_MAX) throw new IncidentError('too-deep', file.path);
      await this.addAll(inner ?? [], depth + 1, from + share / 2, from + share);
    } catch (error) {
      if (error instanceof Bzip2Error || error instanceof LabError)
        this.errors.push(new IncidentError('damaged', file.path));
      else if (error instanceof IncidentError && (error.kind === 'damaged' || error.kind === 'compression'))
        this.errors.push(error);
      else throw error;
    }
  }

  /** Whether a member of an archive is read. */
  #admit(path: string): boolean {
    if (isBinaryJournal(path)) this.journals.push(path);
    return isRelevant(path);
  }

  #keep(size: number, path: string): void {
    this.#kept += size;
    if (this.#kept > UNPACKED_BYTES_MAX) throw new IncidentError('expands-too-much', path);
  }

  /** What a file contains; null for a plain one. */
  async #open(file: GivenFile, advance: (read: number) => void): Promise<GivenFile[] | null> {
    const { path, bytes } = file;
    if (file.chunks) {
      if (file.isPacked) for (const { length } of file.chunks()) this.#keep(length, path);
      return null;
    }
    if (isArchive(bytes)) {
      const reader = new ArchiveReader(({ name, kind }) => kind === 'file' && this.#admit(name));
      reader.push(bytes);
      return membersOf(reader, path);
    }
    const codec = codecOf(bytes);
    if (codec) {
      const chunks = () => codec.chunks?.(bytes, path) ?? [];
      if (!isLongLog(codec.likelySize?.(bytes) ?? 0, chunks)) return this.#decompress(file, codec, advance);
      this.#verify(file, codec, advance);
      return [{ ...file, bytes: new Uint8Array(), chunks }];
    }
    if (isZip(bytes)) return this.#unzip(file);
    for (const [format, mark] of Object.entries(UNREAD_FORMATS))
      if (beginsWith(bytes, mark)) throw new IncidentError('compression', path, format);
    return null;
  }

  /** Unpacks a file without keeping it, so that damage and a passed limit show before it is read. */
  #verify({ path, bytes }: GivenFile, codec: Codec, advance: (read: number) => void): void {
    if ((codec.declaredSize?.(bytes) ?? 0) > UNPACKED_BYTES_MAX) throw new IncidentError('expands-too-much', path);
    let size = 0;
    for (const { length } of codec.chunks?.(bytes, path, advance) ?? []) {
      size += length;
      if (size > expansionLimit(bytes)) throw new IncidentError('expands-too-much', path);
      this.#keep(length, path);
    }
  }

  /** A compressed tar is read as it comes, since most of a sosreport is not wanted. */
  async #decompress(file: GivenFile, codec: Codec, advance: (read: number) => void): Promise<GivenFile[]> {
    const { path, bytes } = file;
    const tar = new ArchiveReader(({ name, kind }, size) => {
      const isWanted = kind === 'file' && this.#admit(name);
      if (isWanted) this.#keep(size, path);
      return isWanted;
    });
    const pieces: Uint8Array[] = [];
    let size = 0;
    let isTar: boolean | undefined;
    const write = (piece: Uint8Array) => {
      size += piece.length;
      if (size > expansionLimit(bytes)) throw new IncidentError('expands-too-much', path);
      if (isTar) return tar.push(piece);
      pieces.push(piece);
      if (isTar === false) return this.#keep(piece.length, path);
      if (size < TAR_BLOCK) return;
      isTar = isArchive(pieces.length === 1 ? piece : concatenated(pieces));
      if (isTar) for (const each of pieces.splice(0)) tar.push(each);
      else this.#keep(size, path);
      if (!isTar && (codec.declaredSize?.(bytes) ?? 0) > UNPACKED_BYTES_MAX)
        throw new IncidentError('expands-too-much', path);
    };
    await codec.unpack(bytes, path, { write, advance });
    if (isTar) return membersOf(tar, path);
    return [{ ...file, bytes: concatenated(pieces) }];
  }

  #unzip({ path, bytes }: GivenFile): GivenFile[] {
    const entries = zipEntries(bytes, path).filter((entry) => !entry.path.endsWith('/') && this.#admit(entry.path));
    const declared = entries.reduce((sum, { size }) => sum + size, 0);
    if (declared > expansionLimit(bytes)) throw new IncidentError('expands-too-much', path);
    this.#keep(declared, path);
    return entries.map((entry) => {
      const bunzip = (data: Uint8Array) =>
        unpackBzip2(data, (size) => {
          if (size > entry.size) throw new IncidentError('damaged', path);
        });
      return { path: entry.path, bytes: entry.read(bunzip), time: entry.time, isFromArchive: true };
    });
  }
}

function membersOf({ members, state }: ArchiveReader, path: string): GivenFile[] {
  if (state !== 'closed') throw new IncidentError('damaged', path);
  return members.map(({ name, content, time }) => ({
    path: name,
    bytes: content,
    time: time * 1000,
    isFromArchive: true,
  }));
}
