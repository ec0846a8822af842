/** A way to make bytes fewer. */
export interface Codec {
  /** Of its program, and of tar's option. */
  readonly name: 'gzip' | 'bzip2' | 'xz';
  readonly suffix: string;
  readonly version: string;
  /** What its files begin with. */
  readonly magic: readonly number[];
  /** What its program says of other files, and of broken ones. */
  readonly foreign: string;
  readonly broken: string;
  pack(bytes: Uint8Array): Uint8Array;
  /** Throws CodecError. */
  unpack(bytes: Uint8Array): Uint8Array;
}

/** What isn't packed that way, or isn't whole. */
export class CodecError extends Error {}

export function corrupt(): never {
  throw new CodecError();
}

export const isPackedBy = ({ magic }: Codec, bytes: Uint8Array): boolean =>
  magic.every((byte, at) => bytes[at] === byte);

/** Throws CodecError with the words of the codec's program. */
export function unpackWith(codec: Codec, bytes: Uint8Array): Uint8Array {
  if (!isPackedBy(codec, bytes)) throw new CodecError(codec.foreign);
  try {
    return codec.unpack(bytes);
  } catch (error) {
    throw error instanceof CodecError ? new CodecError(codec.broken) : error;
  }
}
