import { createHash } from 'node:crypto';

/** Copies of a file, each with one flipped bit, or every tenth cut short. The same file always gives the same copies. */
export function* damagedCopies(
  bytes: Uint8Array,
  count: number,
): Generator<{ damage: string; copy: Uint8Array<ArrayBuffer> }> {
  for (let seed = 0; seed < count; seed++) {
    const random = createHash('sha256').update(String(seed)).digest();
    const [at, bit] = [random.readUInt32LE() % bytes.length, random.readUInt8(4) % 8];
    const copy = new Uint8Array(bytes);

    if (seed % 10 === 0) yield { damage: `cut at ${at}`, copy: copy.slice(0, at) };
    else yield { damage: `bit ${bit} of byte ${at}`, copy: copy.fill((copy[at] ?? 0) ^ (1 << bit), at, at + 1) };
  }
}
