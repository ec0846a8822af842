import { entryOf } from '../../kernel/records';
import type { EngineContext } from '../context';
import { partNamed, partsIn, type Stamp } from './whereabouts';

/** Makes the open part, if there is one, the latest of its lab to be begun or used. */
export function stampOpenPart({ lab, labSession, persistence }: EngineContext, stamp: Stamp): void {
  const { labs } = labSession.catalogue;
  const part = partNamed(labs, lab);
  if (!part || !persistence.isRestored) return;

  const { progress } = persistence;
  const timeOf = (id: string) => entryOf(progress.marks, id)?.[stamp] ?? 0;
  const others = Math.max(0, ...partsIn(labs, part.of).map(({ id }) => (id === part.id ? 0 : timeOf(id))));
  // A backup may come from a computer whose clock is ahead.
  if (timeOf(part.id) <= others) progress.amend(part.id, { [stamp]: Math.max(Date.now(), others + 1) });
}
