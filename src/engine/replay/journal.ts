import type { Patches } from '../../kernel/patches';
import type { Branch, Entry, Instant, Moment, Origin } from './input-log';
import { readEntry } from './stored-input';

/** How a branch begins. Only the first has a `root`: any other continues from the end of the one before it. */
interface Beginning {
  readonly root?: Exclude<Origin, { from: Moment }>;
  readonly patches?: Patches;
  readonly release?: string;
}

/**
 * One change to an input log, as plain JSON. The log goes back on an undo, but its journal only grows, and every prefix of a
 * journal describes a valid log.
 */
export interface JournalEntry {
  /** The branch that changes, counted from 0. Any later branch is dropped. */
  readonly branch: number;
  /** Present if that branch is new. */
  readonly begins?: Beginning;
  /** How many of the branch's actions stay. `input` follows them. */
  readonly kept: number;
  readonly input: readonly Entry[];
  /** How far the simulation has run since. */
  readonly end: Instant;
}

/** The end of each branch on the way to a moment, oldest first. */
function pathTo(moment: Moment | null): Moment[] {
  const path: Moment[] = [];
  for (let end = moment; end; end = 'from' in end.branch.origin ? end.branch.origin.from : null) path.push(end);
  return path.reverse();
}

const beginningOf = ({ origin, release }: Branch): Beginning =>
  'from' in origin ? { patches: origin.patches, release } : { root: origin, release };

const instantOf = ({ time, steps, cues }: Instant): Instant => ({ time, steps, cues });

/** A log that was stored or sent is a copy, so identity is only the quick test. */
const isSame = (a: unknown, b: unknown) => a === b || JSON.stringify(a) === JSON.stringify(b);

/** How many actions two branches have in common; null if they don't even begin alike. */
function sharedActions(a: Moment, b: Moment): number | null {
  const most = Math.min(a.entries, b.entries);
  if (a.branch === b.branch) return most;
  if (!isSame(beginningOf(a.branch), beginningOf(b.branch))) return null;

  let count = 0;
  while (count < most && isSame(a.branch.entries[count], b.branch.entries[count])) count++;
  return count;
}

/** The entries that turn the log `from` into the log `to`. */
export function journalBetween(from: Moment | null, to: Moment): JournalEntry[] {
  const known = pathTo(from);
  const journal: JournalEntry[] = [];

  for (const [branch, moment] of pathTo(to).entries()) {
    const before = journal.length === 0 ? known[branch] : undefined;
    const shared = before ? sharedActions(before, moment) : null;
    const end = instantOf(moment);
    const isUnchanged = shared === moment.entries && shared === before?.entries && isSame(instantOf(before), end);
    const dropsBranches = moment === to && before !== from;
    if (isUnchanged && !dropsBranches) continue;

    const kept = shared ?? 0;
    const input = moment.branch.entries.slice(kept, moment.entries);
    journal.push({ branch, ...(shared === null && { begins: beginningOf(moment.branch) }), kept, input, end });
  }
  return journal;
}

/**
 * The log that a journal describes, continued from the log `from`, which is left as it is. Throws RangeError if an entry
 * doesn't fit those before it. The actions themselves are not validated.
 */
export function foldJournal(journal: Iterable<JournalEntry>, from: Moment | null = null): Moment | null {
  const path = pathTo(from);
  let own: Branch | undefined;

  for (const { branch: index, begins, kept, input, end } of journal) {
    const before = begins ? begin(begins, index, path) : path[index];
    if (!before || !(kept >= 0 && kept <= before.entries)) throw new RangeError('the journal has a gap');

    if (own !== before.branch) own = { ...before.branch, entries: before.branch.entries.slice(0, kept) };
    own.entries.length = kept;
    for (const entry of input) own.entries.push(readEntry(entry));

    path.length = index;
    path.push({ branch: own, entries: own.entries.length, ...instantOf(end) });
  }
  return path.at(-1) ?? null;
}

function begin({ root, patches, release }: Beginning, index: number, path: readonly Moment[]) {
  const from = path[index - 1];
  const origin = index === 0 ? root : from && { from, patches };
  return origin && { branch: { origin, entries: [], release }, entries: 0 };
}
