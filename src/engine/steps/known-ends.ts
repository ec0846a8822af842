import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { RELEASE } from '../../kernel/release';
import { canonical } from '../../lab/format/revision';
import type { World } from '../../world/world';
import type { EarlierWork } from '../replay/input-log';

/** The worlds that a grader's own replays of earlier work have led to. Any of them may be forgotten. */
export interface KnownEnds {
  get(key: string): World | undefined;
  set(key: string, end: World): void;
}

/** The hash is cryptographic, so that nobody can make up input with the key of another student's work. */
export function keyOf(earlier: readonly EarlierWork[]): string {
  // A backup adds this mark to a result, but not to its copy in later parts.
  const unmarked = earlier.map((work) => ({ ...work, start: { ...work.start, restored: undefined } }));
  return bytesToHex(sha256(utf8ToBytes(canonical([RELEASE, unmarked]))));
}

/** Each is several megabytes. */
const ENDS_KEPT = 8;

const ends = new Map<string, World>();

export const endsInMemory: KnownEnds = {
  get(key) {
    const end = ends.get(key);
    if (end) endsInMemory.set(key, end);
    return end;
  },

  set(key, end) {
    ends.delete(key);
    ends.set(key, end);
    for (const oldest of [...ends.keys()].slice(0, -ENDS_KEPT)) ends.delete(oldest);
  },
};
