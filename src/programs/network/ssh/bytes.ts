export const encodeBase64 = (bytes: readonly number[]): string => Uint8Array.from(bytes).toBase64();

/** The bytes of a base 64 text, or null when it isn't one. */
export function decodeBase64(text: string): number[] | null {
  const plain = text.replace(/\s/g, '');
  if (plain === '' || plain.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(plain)) return null;
  return [...Uint8Array.fromBase64(plain)];
}

export function textBytes(text: string): number[] {
  return [...new TextEncoder().encode(text)];
}

export function bytesText(bytes: readonly number[]): string {
  return new TextDecoder().decode(Uint8Array.from(bytes));
}

export function uint32(value: number): number[] {
  return [value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255];
}

/** A string of SSH's wire format: length, then bytes. */
export function wireString(bytes: readonly number[]): number[] {
  return [...uint32(bytes.length), ...bytes];
}

/** Reads wire strings one after the other. */
export class WireReader {
  #at = 0;
  constructor(private readonly bytes: readonly number[]) {}

  take(length: number): number[] {
    const part = this.bytes.slice(this.#at, this.#at + length);
    this.#at += length;
    return part;
  }

  uint32(): number {
    const [a = 0, b = 0, c = 0, d = 0] = this.take(4);
    return ((a << 24) | (b << 16) | (c << 8) | d) >>> 0;
  }

  string(): number[] {
    return this.take(this.uint32());
  }
}
