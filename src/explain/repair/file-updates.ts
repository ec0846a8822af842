import { quoteIfNeeded, quoteSingle } from '../../shell/bash/quote';
import { saveCommand } from '../work/saves';

const CHANGED_LINES_MAX = 3;

/** A command that gives a file other content, and touches only the lines that differ. Undefined if none is needed. */
export function fileUpdate(path: string, present: string | undefined, wanted: string | undefined): string | undefined {
  const file = quoteIfNeeded(path);
  if (present === wanted) return undefined;
  if (wanted === undefined) return `rm ${file}`;
  if (!present) return saveCommand({ path, content: wanted });

  const { first, old, fresh } = changedLines(present, wanted);
  if (old.length + fresh.length === 0) return undefined;
  if (Math.max(old.length, fresh.length) > CHANGED_LINES_MAX) return saveCommand({ path, content: wanted });

  const text = fresh.map((line) => line.replaceAll('\\', '\\\\')).join('\\n');
  const range = old.length > 1 ? `${first},${first + old.length - 1}` : `${first}`;
  const insertion = first === 1 ? `1i\\${text}` : `${first - 1}a\\${text}`;
  const script = fresh.length === 0 ? `${range}d` : old.length === 0 ? insertion : `${range}c\\${text}`;
  return `sed -i ${quoteSingle(script)} ${file}`;
}

/** The lines between those that both texts begin and end with. `first` counts from 1. */
function changedLines(present: string, wanted: string): { first: number; old: string[]; fresh: string[] } {
  const [one, other] = [present, wanted].map((text) => text.replace(/\n$/, '').split('\n')) as [string[], string[]];
  const shorter = Math.min(one.length, other.length);
  let [start, end] = [0, 0];
  while (start < shorter && one[start] === other[start]) start++;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end++;
  return { first: start + 1, old: one.slice(start, one.length - end), fresh: other.slice(start, other.length - end) };
}
