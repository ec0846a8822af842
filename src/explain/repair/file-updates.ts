import { diffArrays } from 'diff';
import { quoteIfNeeded, quoteSingle } from '../../shell/bash/quote';
import { differingValues } from '../edits/tokens';
import { saveCommand } from '../work/saves';

const CHANGED_LINES_MAX = 3;

/** A command that gives a file other content, and touches only the lines that differ. Undefined if none is needed. */
export function fileUpdate(path: string, present: string | undefined, wanted: string | undefined): string | undefined {
  const file = quoteIfNeeded(path);
  if (present === wanted) return undefined;
  if (wanted === undefined) return `rm ${file}`;
  if (!present) return saveCommand({ path, content: wanted });

  const hunk = changedLines(present, wanted);
  const { old, fresh } = hunk;
  if (old.length + fresh.length === 0) return undefined;
  if (Math.max(old.length, fresh.length) > CHANGED_LINES_MAX) return saveCommand({ path, content: wanted });
  return sedFor(path, hunk);
}

/** Lines of a file and their replacement. `first` counts from 1. */
export interface Hunk {
  readonly first: number;
  readonly old: readonly string[];
  readonly fresh: readonly string[];
}

export function sedFor(path: string, { first, old, fresh }: Hunk): string {
  const text = fresh.map((line) => line.replaceAll('\\', '\\\\')).join('\\n');
  const range = old.length > 1 ? `${first},${first + old.length - 1}` : `${first}`;
  const insertion = first === 1 ? `1i\\${text}` : `${first - 1}a\\${text}`;
  const script = fresh.length === 0 ? `${range}d` : old.length === 0 ? insertion : `${range}c\\${text}`;
  return `sed -i ${quoteSingle(script)} ${quoteIfNeeded(path)}`;
}

/** The lines between those that both texts begin and end with. */
function changedLines(present: string, wanted: string): Hunk {
  const [one, other] = [present, wanted].map((text) => text.replace(/\n$/, '').split('\n')) as [string[], string[]];
  const shorter = Math.min(one.length, other.length);
  let [start, end] = [0, 0];
  while (start < shorter && one[start] === other[start]) start++;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end++;
  return { first: start + 1, old: one.slice(start, one.length - end), fresh: other.slice(start, other.length - end) };
}

const linesOf = (text: string) => text.replace(/\n$/, '').split('\n');
const withoutSpacing = (line: string) => line.trim().replace(/\s+/g, ' ').replace(/ ?= ?/, '=');

/** Every difference between two texts, the last first, so that any of them can be applied without the others. */
export function hunksBetween(present: string, wanted: string): Hunk[] {
  const own = linesOf(present);
  const other = linesOf(wanted);
  const hunks: Hunk[] = [];
  let ownAt = 0;
  let otherAt = 0;
  for (const { added, removed, count } of diffArrays(own.map(withoutSpacing), other.map(withoutSpacing))) {
    if (removed) hunks.push({ first: ownAt + 1, old: own.slice(ownAt, ownAt + count), fresh: [] });
    if (added) {
      const last = hunks.at(-1);
      const replaced = last && last.first + last.old.length === ownAt + 1 ? hunks.pop() : undefined;
      hunks.push({ first: ownAt + 1, old: [], ...replaced, fresh: other.slice(otherAt, otherAt + count) });
    }
    if (!added) ownAt += count;
    if (!removed) otherAt += count;
  }

  return hunks
    .flatMap(lineByLine)
    .filter(({ old, fresh }) => [...old, ...fresh].some((line) => /^\s*[^#\s]/.test(line)))
    .reverse();
}

function lineByLine(hunk: Hunk): Hunk[] {
  const { first, old, fresh } = hunk;

  // A line may be right with a value of its own, and only lack the ones that follow it.
  const [own = '', another] = old;
  const [counterpart = '', ...added] = fresh;
  if (another === undefined && added.length > 0 && differingValues(own, counterpart))
    return [
      { first, old, fresh: [counterpart] },
      { first: first + 1, old: [], fresh: added },
    ];

  if (old.length !== fresh.length) return [hunk];
  return old.map((line, at) => ({ first: first + at, old: [line], fresh: fresh.slice(at, at + 1) }));
}
