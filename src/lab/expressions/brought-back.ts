/**
 * Whether work from before a step is back, after it was out of sight when the step began. Things are known by what makes each of
 * them unique, so it doesn't matter how they were put away.
 */
import { AUTHKEY } from '../../corosync/authkey';
import { COROSYNC_CONF } from '../../corosync/config';
import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import { timesNaming } from '../../programs/system/packages/history';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isAnywhereIn } from './traces';

interface Thing {
  /** What tells each of a machine's present ones from all others. */
  marksOn(machine: Machine): string[];
  existedIn(start: World, mark: string): boolean;
}

/** Parts of the key count too, and so does the cluster's UUID, because the key may have been edited or replaced. */
function clusterMarks(machine: Machine): string[] {
  const configuration = readFileIfThere(machine, COROSYNC_CONF);
  if (configuration === undefined) return [];

  const key = readFileIfThere(machine, AUTHKEY) ?? '';
  return [key, ...(key.match(/.{64}/gs) ?? []), ...(configuration.match(/(?<=cluster_uuid:\s*)\w+/) ?? [])];
}

const THINGS: ReadonlyMap<string, Thing> = new Map([
  [
    'cluster',
    {
      marksOn: clusterMarks,
      existedIn: isAnywhereIn,
    },
  ],
  ['backstores', { marksOn: ({ lio }) => lio?.backstores.map(({ serial }) => serial) ?? [], existedIn: isAnywhereIn }],
]);

const packageNamed = (name: string): Thing => ({
  marksOn(machine) {
    const installed = entryOf(machine.packages, name);
    // dnf's history still has a package that was removed before a snapshot.
    return [...(installed ? [installed.installedAt] : []), ...timesNaming(machine, name)].map(String);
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
  return marksIn(world).some((mark) => !inSight.some((each) => each.includes(mark)) && thing.existedIn(start, mark));
}
