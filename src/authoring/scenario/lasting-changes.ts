/** The changes of a repair that students could be asked for. */
import { effectsBetween, entriesOf } from '../../lab/effects';
import { isHeld, valueIn } from '../../lab/grading/state';
import type { World } from '../../world/world';
import { delayedEnd } from '../chooser/attempt';
import { loosened } from '../proposals/given';
import { type Change, changesFrom } from '../proposals/state-changes';
import { contextOf } from './services';
import type { Subject } from './subject';

/** Only the author's very bytes would pass. */
const WHOLE_FILE = /^file \S+ digest /;

/** The row of the clusters at rest asks for every resource to run. */
const isCoveredElsewhere = ({ key, value }: Change) => key === 'agent' && value !== false;

/** A node that gets or loses a shared disk sees its volumes otherwise, although they are as they were. */
function isOnlySeen({ key, value }: Change, start: World, end: World): boolean {
  if (!key.startsWith('volume ')) return false;

  const machines = Object.keys(start.machines);
  if (value === false) return machines.some((subject) => valueIn(end, subject, key) !== false);
  return machines.some((subject) => isHeld(start, { subject, key, value }));
}

/** An advisory constraint does no harm beside a mandatory one. */
const isSuperseded = ({ subject, key, value }: Change, all: readonly Change[]) =>
  value === false &&
  /^(order after|colocation with) /.test(key) &&
  all.some((other) => other.subject === subject && other.value !== false && /^(after|with|follows) /.test(other.key));

const fileOf = ({ key }: Pick<Change, 'key'>) => /^file \S+ line /.exec(key)?.[0];

/** The lines that new ones have replaced. */
const replacedLines = (changes: readonly Change[], start: World, end: World): Change[] =>
  effectsBetween(start, end)
    .flatMap(entriesOf)
    .filter((entry) => entry.value === false && fileOf(entry))
    .filter((entry) =>
      changes.some((each) => each.value && each.subject === entry.subject && fileOf(each) === fileOf(entry)),
    )
    .map((entry) => ({ ...entry, label: entry.subject }));

/** Without timestamps and random names, which the same repair has otherwise when it is typed later. */
export async function lastingChanges({ repair }: Subject): Promise<Change[]> {
  const start = repair.states[0] as World;
  const typed = repair.steps.map(({ command }) => command).join('\n');
  const delayed = await delayedEnd(repair);

  const changes = changesFrom(start, contextOf(repair.end, start, typed));

  return [...changes, ...replacedLines(changes, start, repair.end)]
    .filter((change) => isHeld(delayed, change) && !change.isAccidental && !isCoveredElsewhere(change))
    .filter(
      (change) =>
        !WHOLE_FILE.test(change.key) && !isOnlySeen(change, start, repair.end) && !isSuperseded(change, changes),
    )
    .map((change) => loosened(change, start));
}
