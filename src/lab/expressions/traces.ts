/** Whether a world holds a unique text anywhere: on its machines, or in its snapshots, disk images and compressed backups. */
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import { bytesOf, textOf } from '../../machine/bytes';
import { CodecError, isPackedBy, unpackWith } from '../../programs/text/archive/codec';
import { CODECS } from '../../programs/text/archive/tarball';
import type { World } from '../../world/world';

/** A shorter key or serial number was chosen by the student, and may be anywhere by chance. */
const SHORTEST_MARK = 32;
/** Enough for any codec's magic number. */
const HEAD = 8;

function unpacked(text: string): string {
  const head = bytesOf(text.slice(0, HEAD));
  const codec = CODECS.find((each) => isPackedBy(each, head));
  try {
    return codec ? textOf(unpackWith(codec, bytesOf(text))) : text;
  } catch (error) {
    if (!(error instanceof CodecError)) throw error;
    return text;
  }
}

const stringsIn = weakMemoize((world: World): ReadonlySet<string> => {
  // A set's iteration also visits what is added meanwhile.
  const values = new Set<unknown>([world]);
  for (const value of values)
    if (typeof value === 'object' && value !== null) for (const each of Object.values(value)) values.add(each);

  return new Set([...values].filter((value) => typeof value === 'string'));
});

const textsIn = weakMemoize((world: World): string[] =>
  [...stringsIn(world)].filter(({ length }) => length >= SHORTEST_MARK).map(unpacked),
);

/** As a whole value, which suits a short mark too. */
export const isValueIn = (world: World, mark: string): boolean => stringsIn(world).has(mark);

export const isAnywhereIn = weakMemoizeBy(
  (world: World, mark: string) => mark.length >= SHORTEST_MARK && textsIn(world).some((text) => text.includes(mark)),
  (mark) => mark,
);
