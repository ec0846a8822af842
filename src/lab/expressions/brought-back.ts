/**
 * Whether work from before a step is back, after it was out of sight when the step began. Things are known by what makes each of
 * them unique, so it doesn't matter how they were put away.
 */
import { AUTHKEY } from '../../corosync/authkey';
import { COROSYNC_CONF } from '../../corosync/config';
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { bytesOf, textOf } from '../../machine/bytes';
import { exists, readFileIfThere } from '../../machine/files';
import { CodecError, isPackedBy, unpackWith } from '../../programs/text/archive/codec';
import { CODECS } from '../../programs/text/archive/tarball';
import type { Machine } from '../../world/machine';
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

/** All that a world holds, with its snapshots, disk images and compressed backups. */
const textsIn = weakMemoize((world: World): string[] => {
  // A set's iteration also visits what is added meanwhile.
  const values = new Set<unknown>([world]);
  for (const value of values)
    if (typeof value === 'object' && value !== null) for (const each of Object.values(value)) values.add(each);

  return [...values].flatMap((value) =>
    typeof value === 'string' && value.length >= SHORTEST_MARK ? unpacked(value) : [],
  );
});

const isAnywhereIn = weakMemoizeBy(
  (world: World, mark: string) => mark.length >= SHORTEST_MARK && textsIn(world).some((text) => text.includes(mark)),
  (mark) => mark,
);

interface Thing {
  /** What tells each of a machine's present ones from all others. */
  marksOn(machine: Machine): string[];
  existedIn(start: World, mark: string): boolean;
}

const THINGS: ReadonlyMap<string, Thing> = new Map([
  [
    'cluster',
    {
      marksOn: (machine) => (exists(machine, COROSYNC_CONF) ? [readFileIfThere(machine, AUTHKEY) ?? ''] : []),
      existedIn: isAnywhereIn,
    },
  ],
  ['backstores', { marksOn: ({ lio }) => lio?.backstores.map(({ serial }) => serial) ?? [], existedIn: isAnywhereIn }],
]);

const packageNamed = (name: string): Thing => ({
  marksOn({ packages }) {
    const installed = entryOf(packages, name);
    return installed ? [String(installed.installedAt)] : [];
  },
  existedIn: ({ epoch, now }, installedAt) => Number(installedAt) < epoch + now,
});

/** Any other name than that of a thing above is a package's. */
export const namesPackage = (name: string): boolean => !THINGS.has(name);

/** A checkpoint has no work of the student's, so nothing can be brought back there. */
export function isBroughtBack(world: World, name: string): boolean {
  const [thing, start] = [THINGS.get(name) ?? packageNamed(name), world.lab?.begun];
  if (!start) return false;

  const marksIn = ({ machines }: World) => Object.values(machines).flatMap(thing.marksOn);
  const inSight = marksIn(start);
  return marksIn(world).some((mark) => !inSight.includes(mark) && thing.existedIn(start, mark));
}
