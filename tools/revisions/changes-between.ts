import { isDeepStrictEqual } from 'node:util';
import { diffArrays } from 'diff';
import { entryOf } from '../../src/kernel/records';
import { type Changes, hasFields, withChanges } from '../../src/lab/format/changes';

type Change = [path: string[], value: unknown];

/** Throws if changes can't express the difference, as for a field that becomes null. */
export function changesBetween(from: object, to: object): Changes {
  const changes = Object.fromEntries(
    compare(from, to, []).map(([path, value]) => [path.map(encodeURIComponent).join('/'), value]),
  );
  if (!isDeepStrictEqual(withChanges(from, changes), to)) throw new Error('the changes do not restore the definition');
  return changes;
}

function compare(from: unknown, to: unknown, path: string[]): Change[] {
  if (isDeepStrictEqual(from, to)) return [];
  if (Array.isArray(from) && Array.isArray(to)) return compareLists(from, to, path);
  if (!hasFields(from) || !hasFields(to)) return [[path, to ?? null]];
  return Object.keys({ ...from, ...to }).flatMap((name) =>
    compare(entryOf(from, name), entryOf(to, name), [...path, name]),
  );
}

const idOf = (entry: unknown) => (hasFields(entry) && typeof entry.id === 'string' ? entry.id : undefined);

function compareLists(from: unknown[], to: unknown[], path: string[]): Change[] {
  const parts = diffArrays(from, to, { comparator: (a, b) => isDeepStrictEqual(idOf(a) ?? a, idOf(b) ?? b) });
  const changes: Change[] = [];
  let [start, end] = [0, 0];
  let inserted: unknown[] = [];
  const closeRange = () => {
    if (start < end || inserted.length > 0) changes.push([[...path, `${start}..${end}`], inserted]);
    inserted = [];
  };
  for (const { added, removed, value } of parts) {
    if (added) inserted.push(...value);
    else if (removed) end += value.length;
    else {
      closeRange();
      for (const entry of value) changes.push(...compare(from[end++], entry, [...path, idOf(entry) ?? '']));
      start = end;
    }
  }
  closeRange();
  return changes;
}
