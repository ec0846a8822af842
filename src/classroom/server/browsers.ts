import { suppress } from '../../kernel/expected-errors';
import { browsersKey, uninvitedBrowsersKey } from '../gradebook/entries';
import { type SharedBrowser, sharedBrowsersOf } from '../gradebook/shared-browsers';
import { ClassError } from '../live/protocol';
import type { ClassStore } from './store';

const BROWSERS_PER_STUDENT = 100;

const browsersIn = (store: ClassStore, key: string): string[] => JSON.parse(store.entry(key) || '[]');

/** Remembers where a student has signed in. If the disk is full, their next report tries again. */
export function noteBrowser(store: ClassStore, student: string, browser: string | undefined): void {
  const known = browsersIn(store, browsersKey(student));
  if (!browser || known.includes(browser) || known.length >= BROWSERS_PER_STUDENT) return;

  suppress(ClassError, () => store.saveEntry(browsersKey(student), JSON.stringify([...known, browser])));
}

/** Until now, anybody could have used the student's name. Only a browser with one of their sittings stays theirs. Throws ClassError. */
export function disownBrowsers(store: ClassStore, student: string): void {
  const known = browsersIn(store, browsersKey(student));
  if (known.length === 0) return;

  const sittings = store.sittings.all().filter((sitting) => sitting.student === student);
  const kept = known.filter((id) => sittings.some(({ branches }) => branches.some(({ browser }) => browser === id)));
  const uninvited = new Set([...browsersIn(store, uninvitedBrowsersKey(student)), ...known]);

  store.saveEntries([
    [browsersKey(student), JSON.stringify(kept)],
    [uninvitedBrowsersKey(student), JSON.stringify([...uninvited])],
  ]);
}

/** Includes those who were removed from the class after a sitting. */
export function sharedBrowsers(store: ClassStore): SharedBrowser[] {
  const people = new Map(store.sittings.all().map(({ student, name }) => [student, name]));
  for (const { id, name } of store.members()) people.set(id, name);

  return sharedBrowsersOf(people, (key) => store.entry(key));
}
