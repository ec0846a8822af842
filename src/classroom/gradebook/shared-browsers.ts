import type { Language } from '../../text/translated';
import { sittingMessages } from '../sittings/messages';
import { browsersKey, uninvitedBrowsersKey } from './entries';

/** The other names that have signed in at a student's browsers. */
export interface SharedBrowser {
  readonly student: string;
  readonly names: readonly string[];
  /** These were only typed there. Their owners have since used their invitations elsewhere. */
  readonly typedNames: readonly string[];
}

/** `people` has the members' names by their ids, and `entry` reads an entry of the class. */
export function sharedBrowsersOf(
  people: ReadonlyMap<string, string>,
  entry: (key: string) => string | undefined,
): SharedBrowser[] {
  const browsersAt = (key: string): string[] => JSON.parse(entry(key) || '[]');
  const uses = [...people].flatMap(([student, name]) => {
    const own = browsersAt(browsersKey(student));
    const all = new Set([...own, ...browsersAt(uninvitedBrowsersKey(student))]);
    return [...all].map((browser) => ({ student, name, browser, isOwn: own.includes(browser) }));
  });
  const byBrowser = Map.groupBy(uses, ({ browser }) => browser);

  return [...Map.groupBy(uses, ({ student }) => student)].flatMap(([student, used]) => {
    const others = used
      .flatMap(({ browser, isOwn }) => (isOwn && byBrowser.get(browser)) || [])
      .filter((use) => use.student !== student);
    const namesOf = (isOwn: boolean) => [...new Set(others.flatMap((use) => (use.isOwn === isOwn ? use.name : [])))];

    return others.length > 0 ? { student, names: namesOf(true), typedNames: namesOf(false) } : [];
  });
}

export function sharedBrowserNotes(shared: readonly SharedBrowser[], language: Language): string[] {
  const words = sittingMessages[language];
  return shared.flatMap(({ names, typedNames }) => [
    ...(names.length > 0 ? [words.sharedBrowser(names.join(', '))] : []),
    ...typedNames.map(words.typedName),
  ]);
}
