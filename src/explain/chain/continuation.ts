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
