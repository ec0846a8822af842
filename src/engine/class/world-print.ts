import type { World } from '../../world/world';
import { fingerprint } from '../replay/fingerprint';
import { printOf } from './result';

/** A shorter text is quicker to write again than to hash and keep. */
const HASHED_LENGTH = 1_000;

const hashes = new WeakMap<object, string>();

/** Like canonical JSON, but each large part is replaced by its hash. */
function outlineOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const known = hashes.get(value);
  if (known) return known;

  const text = Array.isArray(value) ? `[${value.map(outlineOf)}]` : `{${fieldsOf(value)}}`;
  if (text.length < HASHED_LENGTH) return text;

  const hash = `#${fingerprint(text)}`;
  hashes.set(value, hash);
  return hash;
}

const fieldsOf = (record: object): string[] =>
  Object.entries(record)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${JSON.stringify(key)}:${outlineOf(value)}`);

/**
 * The fingerprint by which a replay recognises a world. Machines that were carried through a lab's steps are ten times as large
 * as others, so only what has changed in them is hashed again. Other worlds keep the fingerprint that stored results have.
 */
export const worldPrintOf = (world: World): string =>
  world.lab?.begun ? fingerprint(outlineOf(world)) : printOf(world);
