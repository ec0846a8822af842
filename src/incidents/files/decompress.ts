/** The compressed formats, each as a stream of pieces. */

import { Z_NO_FLUSH, Z_OK, Z_STREAM_END, ZStream, zlibInflate, zlibInflateInit2, zlibInflateReset } from 'pako';
import { unpackBzip2 } from '../../machine/bzip2/unpack';
import { EXPANSION_MAX, MEGABYTE, UNPACKED_BYTES_MAX } from '../limits';
import { IncidentError } from '../problems';

export interface Sink {
  /** Both may throw, which ends the unpacking. */
  write(piece: Uint8Array): void;
  /** `read` is how many of the packed bytes have been used. */
  advance(read: number): void;
}

export interface Codec {
  readonly mark: readonly number[];
  /** Throws IncidentError or Bzip2Error. */
  unpack(packed: Uint8Array, path: string, sink: Sink): void | Promise<void>;
  /** For a format that is quick enough to unpack several times. Each chunk is overwritten by the next. */
  chunks?(packed: Uint8Array, path: string, advance?: Sink['advance']): Iterable<Uint8Array>;
  /** The unpacked size, where the format states it. */
  declaredSize?(packed: Uint8Array): number;
  /** That of an ordinary file. It may be wrong. */
  likelySize?(packed: Uint8Array): number;
}

const DEFLATE_RATIO_MAX = 1_032;
const XZ_STEP = 65_536;
const littleEndian = (bytes: Uint8Array, end: number) =>
  bytes.subarray(end - 4, end).reduceRight((sum, byte) => sum * 256 + byte, 0);

/** zlib's way to ask for the largest window and a gzip wrapper. */
const GZIP_WINDOW_BITS = 15 + 16;
const GZIP_PIECE_BYTES = 65_536;

/** A long log is unpacked once for each pass over it. pako can reuse one buffer, where fflate's stream leaves some 80 MB of garbage. */
export function* gunzipped(
  packed: Iterable<Uint8Array>,
  path: string,
  advance?: Sink['advance'],
): Generator<Uint8Array> {
  const output = new Uint8Array(GZIP_PIECE_BYTES);
  const stream = Object.assign(new ZStream(), { output });
  zlibInflateInit2(stream, GZIP_WINDOW_BITS);
  let status: number = Z_OK;
  let read = 0;
  for (const input of packed) {
    Object.assign(stream, { input, next_in: 0, avail_in: input.length });
    while (stream.avail_in > 0) {
      if (status === Z_STREAM_END) {
        // Zeros may pad the file. Anything else is another member.
        if (!input.subarray(stream.next_in).some(Boolean)) break;
        zlibInflateReset(stream);
      }
      Object.assign(stream, { next_out: 0, avail_out: output.length });
      status = zlibInflate(stream, Z_NO_FLUSH);
      if (status !== Z_OK && status !== Z_STREAM_END) throw new IncidentError('damaged', path);
      yield output.subarray(0, stream.next_out);
      advance?.(read + stream.next_in);
    }
    read += input.length;
  }
  if (status !== Z_STREAM_END) throw new IncidentError('damaged', path);
}

const gzip: Codec = {
  mark: [0x1f, 0x8b],
  unpack(packed, path, sink) {
    for (const piece of gunzipped([packed], path, sink.advance)) sink.write(piece.slice());
  },
  chunks: (packed, path, advance) => gunzipped([packed], path, advance),
  likelySize: (packed) => littleEndian(packed, packed.length),
  /** Of the members before the last, whose size in a damaged file would be any number. Each is followed by a header. */
  declaredSize(packed) {
    let size = 0;
    for (let at = packed.indexOf(0x1f, 18); at >= 0; at = packed.indexOf(0x1f, at + 1)) {
      const [, second, method, flags = 255, , , , , level = 1, system = 0] = packed.subarray(at, at + 10);
      if (second === 0x8b && method === 8 && flags < 32 && [0, 2, 4].includes(level) && [3, 255].includes(system))
        size += littleEndian(packed, at);
    }
    // A gzip file inside this one has such a header too, with any number before it.
    return size <= DEFLATE_RATIO_MAX * packed.length ? size : 0;
  },
};

/** Blocks begin at any bit, with 0x314159265359. Its first 24 bits find a candidate, and the others confirm it. */
function countBlocks(packed: Uint8Array): number {
  const bitsAt = (at: number, shift: number) =>
    ((((packed[at] ?? 0) << 24) |
      ((packed[at + 1] ?? 0) << 16) |
      ((packed[at + 2] ?? 0) << 8) |
      (packed[at + 3] ?? 0)) <<
      shift) >>>
    8;
  const shifts = new Map(Array.from({ length: 8 }, (_, shift) => [(0x314159 >> (8 + shift)) & 255, shift]));
  const shiftOf = Int8Array.from({ length: 256 }, (_, byte) => shifts.get(byte) ?? -1);
  let count = 0;
  for (let at = 0; at < packed.length - 6; at++) {
    const shift = shiftOf[packed[at + 1] as number] as number;
    if (shift >= 0 && bitsAt(at, shift) === 0x314159 && bitsAt(at + 3, shift) === 0x265359) count++;
  }
  return count;
}

/** A block of text unpacks to about this much at most. One of zeros may give far more, and must not spoil the estimate. */
const BLOCK_BYTES = MEGABYTE;
const SAMPLE_BLOCKS = 12;

const bzip2: Codec = {
  mark: [0x42, 0x5a, 0x68],
  unpack(packed, path, sink) {
    let blocks = 0;
    const whole = unpackBzip2(packed, (size, read) => {
      // Unpacking is slow, so the first blocks stand for all, and a refusal comes early.
      const expected = ++blocks === SAMPLE_BLOCKS ? countBlocks(packed) * Math.min(size / blocks, BLOCK_BYTES) : 0;
      if (Math.max(size, expected) > UNPACKED_BYTES_MAX || size > expansionLimit(packed))
        throw new IncidentError('expands-too-much', path);
      sink.advance(read);
    });
    sink.write(whole);
  },
};

const xz: Codec = {
  mark: [0xfd, 0x37, 0x7a, 0x58, 0x5a],
  async unpack(packed, path, sink) {
    const { XzReadableStream } = (await import('xz-decompress')).default;
    let read = 0;
    const source = new ReadableStream<Uint8Array>({
      pull(controller) {
        if (read >= packed.length) return controller.close();
        controller.enqueue(packed.subarray(read, read + XZ_STEP));
        read = Math.min(packed.length, read + XZ_STEP);
      },
    });
    const reader = new XzReadableStream(source).getReader();
    try {
      for (let next = await reader.read(); !next.done; next = await reader.read()) {
        sink.write(next.value);
        sink.advance(read);
      }
    } catch (error) {
      // The library's errors have no class.
      if (error instanceof Error && /error code/.test(error.message)) throw new IncidentError('damaged', path);
      // It unpacks one file at a time, and would wait for this one for ever.
      await reader.cancel();
      throw error;
    }
  },
};

/** Below this size any expansion is harmless. */
const SMALL_BYTES = 8 * MEGABYTE;

export const expansionLimit = ({ length }: Uint8Array): number => Math.max(SMALL_BYTES, EXPANSION_MAX * length);

export const beginsWith = (bytes: Uint8Array, mark: readonly number[]): boolean =>
  mark.every((byte, at) => bytes[at] === byte);

export const codecOf = (bytes: Uint8Array): Codec | undefined =>
  [gzip, bzip2, xz].find(({ mark }) => beginsWith(bytes, mark));
