import type { Gunzip, Inflate, Unzlib } from 'fflate';
import { holding } from '../../shell/memory';

/** Input bytes per step. Deflate expands by about 1000 at most, so one step yields up to 16 MB. */
const PIECE = 16_384;

/**
 * Decompresses in steps and checks the memory limit after each, because a small input can expand to gigabytes. Throws
 * fflate's errors and `OutOfMemoryError`.
 */
export function inflated(stream: Gunzip | Inflate | Unzlib, bytes: Uint8Array): Uint8Array {
  const parts: { at: number; part: Uint8Array }[] = [];
  let size = 0;
  stream.ondata = (part) => {
    parts.push({ at: size, part });
    size = holding(size + part.length);
  };
  for (let at = 0; at === 0 || at < bytes.length; at += PIECE)
    stream.push(bytes.subarray(at, at + PIECE), at + PIECE >= bytes.length);
  const whole = new Uint8Array(size);
  for (const { at, part } of parts) whole.set(part, at);
  return whole;
}
