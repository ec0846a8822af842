import { CAUSES } from '../lab/format/mistakes';
import { LabError, problemIn } from '../lab/format/problem';
import type { Cause } from './cause';
import { readCause } from './read-cause';

const FILES = import.meta.glob<string>('../../content/drills/causes/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Raise it in a release that adds causes or changes the draw, and give new causes this number as their `edition`. */
export const EDITION = 3;

let causes: readonly Cause[] | undefined;

/** The causes that come with Quorate, as of an edition. */
export function builtInCauses(edition = EDITION): Cause[] {
  causes ??= Object.entries(FILES).map(([path, text]) => readCause(path, text));
  return causes.filter((cause) => (cause.edition ?? 1) <= edition);
}

/** A library with an instructor's causes, given as the texts of their files by path. Throws LabError. */
export function withOwnCauses(library: readonly Cause[], files: Readonly<Record<string, string>>): Cause[] {
  const all = [...library];
  for (const [path, text] of Object.entries(files)) {
    const cause = readCause(path, text);
    if (all.some(({ id }) => id === cause.id)) throw new LabError([problemIn(path, CAUSES.taken(cause.id))]);
    all.push(cause);
  }
  return all;
}
