import { entryOf } from '../../kernel/records';
import { factOf } from '../../lab/effects';
import { resourceIn } from '../../lab/effects/fact';
import { exists } from '../../machine/files';
import type { World } from '../../world/world';
import type { Blame } from '../card/blame';
import type { Link } from './links';

/** What a repair itself has left to apply. */
const onlyApplies = ({ origin, wanted }: Link) =>
  (!origin || origin.kind === 'early') && wanted.was.boot === wanted.now;

/** Slow checks stop at the first node that fails, so the same cause comes to light again on the next. */
function isSameElsewhere({ origin, wanted }: Link, { wanted: told = [], quotes }: Blame): boolean {
  const isQuoted = !origin?.isMistake || quotes.some(({ line }) => line.command === origin.played.line.command);
  return (
    isQuoted && told.some(({ key, now, was }) => key === wanted.key && now === wanted.now && was.now === wanted.was.now)
  );
}

/** Whether a further cure only completes the repair of causes that have their cards. */
export const isContinuation = (links: readonly Link[], told: readonly Blame[]): boolean =>
  links.length > 0 && links.every((link) => onlyApplies(link) || told.some((blame) => isSameElsewhere(link, blame)));

function isOfAbsent({ wanted: { subject, key } }: Link, world: World): boolean {
  if (resourceIn(subject)) return key !== 'agent' && !factOf(world, subject, 'agent').now;

  const path = /^file (.+) (?:owner|group|mode|label)$/.exec(key)?.[1];
  const machine = entryOf(world.machines, subject);
  return path !== undefined && machine !== undefined && !exists(machine, path);
}

/** The facts belong to a file or resource that only the repair makes, so the student couldn't see them in `world`. */
export const isAboutAbsent = (links: readonly Link[], world: World): boolean =>
  links.length > 0 && links.every((link) => isOfAbsent(link, world));
