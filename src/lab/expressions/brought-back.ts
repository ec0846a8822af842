/**
 * Whether work from before a step is back, after it was out of sight when the step began. Things are known by what makes each of
 * them unique, so it doesn't matter how they were put away.
 */
import { AUTHKEY } from '../../corosync/authkey';
import { COROSYNC_CONF } from '../../corosync/config';
import { entryOf } from '../../kernel/records';
import { exists, readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isAnywhereIn } from './traces';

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
