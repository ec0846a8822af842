/** The xz format: a header, blocks of LZMA2 chunks, an index of the blocks, a footer. */
import Crc32 from 'crc-32';
import { holding } from '../../../shell/memory';
import { type Codec, corrupt } from './codec';
import { Lzma, PROPERTIES } from './lzma';

/** Even packed badly, so many bytes fit into a chunk. */
const CHUNK = 32_768;
const CRC32 = 1;
const FLAGS = [0, CRC32];
/** One filter, LZMA2, with a dictionary of 64 MiB. */
const BLOCK_HEADER = [2, 0, 0x21, 1, 28, 0, 0, 0];
/** What the first byte of a chunk says from these values on. */
const CONTROL = { packed: 0x80, newState: 0xa0, newProperties: 0xc0, newDictionary: 0xe0 };

const word = (value: number) => [0, 8, 16, 24].map((shift) => (value >>> shift) & 255);
const sumOf = (bytes: ArrayLike<number>) => word(Crc32.buf(Uint8Array.from(bytes)) >>> 0);
const summed = (bytes: number[]) => [...bytes, ...sumOf(bytes)];
const padded = (bytes: number[]) => bytes.concat([0, 0, 0].slice(0, -bytes.length & 3));
const varint = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);
const size = (length: number) => [(length - 1) >> 8, (length - 1) & 255];

function pack(bytes: Uint8Array): Uint8Array {
  const [model, seen] = [new Lzma(), new Int32Array(2 ** 16)];
  const parts = [summed(BLOCK_HEADER)];
  for (let from = 0; from < bytes.length; from += CHUNK) {
    const text = bytes.subarray(0, from + CHUNK);
    const packed = model.write(text, from, seen);
    const sizes = [...size(text.length - from), ...size(packed.length)];
    parts.push(from === 0 ? [CONTROL.newDictionary, ...sizes, PROPERTIES] : [CONTROL.packed, ...sizes], packed);
  }
  const block = [...parts, 0].flat();
  const index = summed(padded([0, 1, ...varint(block.length + 4), ...varint(bytes.length)]));
  const footer = [...word(index.length / 4 - 1), ...FLAGS];
  return Uint8Array.from(
    [xz.magic, summed(FLAGS), padded(block), sumOf(bytes), index, sumOf(footer), footer, 0x59, 0x5a].flat(),
  );
}

class Source {
  place = 0;

  constructor(readonly bytes: Uint8Array) {}

  take(count: number): Uint8Array {
    this.place += count;
    return this.place > this.bytes.length ? corrupt() : this.bytes.subarray(this.place - count, this.place);
  }

  number(count = 1): number {
    return this.take(count).reduce((all, byte) => all * 256 + byte, 0);
  }

  varint(): number {
    const byte = this.number();
    return byte < 128 ? byte : byte - 128 + 128 * this.varint();
  }

  align(): void {
    this.take(-this.place & 3);
  }
}

function readChunks(source: Source): number[] {
  const text: number[] = [];
  let model = new Lzma();
  for (let control = source.number(); control !== 0; control = source.number()) {
    const length = source.number(2) + 1;
    holding(text.length);
    if (control < CONTROL.packed) {
      for (const byte of source.take(length)) text.push(byte);
      continue;
    }
    const packed = source.number(2) + 1;
    if (control >= CONTROL.newProperties && source.number() !== PROPERTIES) corrupt();
    if (control >= CONTROL.newState) model = new Lzma();
    model.read(source.take(packed), text, ((control & 31) << 16) + length);
  }
  return text;
}

function unpack(packed: Uint8Array): Uint8Array {
  const source = new Source(packed);
  const blocks: number[][] = [];
  while (source.place < packed.length) {
    const check = (source.take(12)[7] as number) & 15;
    for (let header = source.number(); header !== 0; header = source.number()) {
      source.take(header * 4 + 3);
      const text = readChunks(source);
      source.align();
      const sum = source.take(check && 2 << Math.ceil(check / 3));
      if (check === CRC32 && `${sum}` !== `${sumOf(text)}`) corrupt();
      blocks.push(text);
    }
    for (let numbers = 2 * source.varint(); numbers > 0; numbers--) source.varint();
    source.align();
    source.take(16);
  }
  return Uint8Array.from(blocks.flat());
}

export const xz: Codec = {
  name: 'xz',
  suffix: '.xz',
  version: 'xz (XZ Utils) 5.2.5',
  magic: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0],
  foreign: 'File format not recognized',
  broken: 'Compressed data is corrupt',
  pack,
  unpack,
};
