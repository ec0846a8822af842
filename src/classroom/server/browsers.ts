import { suppress } from '../../kernel/expected-errors';
import { groupBy } from '../../kernel/group';
import { browsersKey } from '../gradebook/entries';
import { ClassError } from '../live/protocol';
import type { ExamOverview } from '../sittings/overview';
import type { ClassStore } from './store';

const BROWSERS_PER_STUDENT = 100;

const browsersOf = (store: ClassStore, student: string): string[] =>
  JSON.parse(store.entry(browsersKey(student)) || '[]');

/** Remembers where a student has signed in. If the disk is full, their next report tries again. */
export function noteBrowser(store: ClassStore, student: string, browser: string | undefined): void {
  const known = browsersOf(store, student);
  if (!browser || known.includes(browser) || known.length >= BROWSERS_PER_STUDENT) return;

  suppress(ClassError, () => store.saveEntry(browsersKey(student), JSON.stringify([...known, browser])));
}

/** Includes those who were removed from the class after a sitting. */
export function sharedBrowsers(store: ClassStore): ExamOverview['sharedBrowsers'] {
  const people = new Map(store.sittings.all().map(({ student, name }) => [student, name]));
  for (const { id, name } of store.members()) people.set(id, name);

  const uses = [...people].flatMap(([student, name]) =>
    browsersOf(store, student).map((browser) => ({ student, name, browser })),
  );
  const byBrowser = groupBy(uses, ({ browser }) => browser);

  return [...groupBy(uses, ({ student }) => student)].flatMap(([student, own]) => {
    const others = own.flatMap(({ browser }) => byBrowser.get(browser) ?? []).filter((use) => use.student !== student);
    return others.length > 0 ? { student, names: [...new Set(others.map(({ name }) => name))] } : [];
  });
}
