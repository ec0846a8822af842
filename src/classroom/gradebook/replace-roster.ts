import { OVERRIDE } from '../grades/keys';
import type { Override } from '../grades/overrides';
import { assignmentKey, commentKey, type Entries, invitedKey, ROSTER } from './entries';
import { listedIn, nameKey, type Person } from './students';

type Identifier = (person: Person) => string | undefined;

/** A spreadsheet's own row numbers begin at 2, below the header. */
const hasRowNumbers = (lines: readonly Person[]) =>
  [0, 1, 2].some((first) => lines.every(({ listed }, at) => listed?.id && Number(listed.id) === first + at));

/** An inserted row changes the numbers of namesakes, but not their order. */
function placeAmongNamesakes(before: readonly Person[], after: readonly Person[]): Identifier {
  const places = new Map<Person, string>();
  for (const lines of [before, after])
    for (const [name, namesakes] of Map.groupBy(lines, (line) => nameKey(line.name)))
      for (const [at, person] of namesakes.entries()) places.set(person, `${name}/${at}/${namesakes.length}`);

  return (person) => places.get(person);
}

/** From the surest on. Names come before IDs alone, which may be mere row numbers. */
const identifiersOf = (before: readonly Person[], after: readonly Person[]): Identifier[] => [
  ({ name, listed }) => listed?.email && `${nameKey(name)}/${listed.email.toLowerCase()}`,
  ...(hasRowNumbers(before) && hasRowNumbers(after) ? [placeAmongNamesakes(before, after)] : []),
  ({ name, listed }) => `${nameKey(name)}/${listed?.id}`,
  ({ listed }) => listed?.email.toLowerCase(),
  ({ name }) => nameKey(name),
  ({ listed }) => listed?.id,
];

/** The new key of each student who can be told in both rosters, by their old key. */
function matchKeys(before: readonly Person[], after: readonly Person[]): Map<string, string> {
  const keys = new Map<string, string>();
  for (const identify of identifiersOf(before, after)) {
    const taken = new Set(keys.values());
    const identifierOf = (person: Person) => identify(person) ?? '';
    const candidates = Map.groupBy(
      after.filter(({ key }) => !taken.has(key)),
      identifierOf,
    );
    for (const [identifier, [person, twin]] of Map.groupBy(
      before.filter(({ key }) => !keys.has(key)),
      identifierOf,
    )) {
      const [match, rival] = candidates.get(identifier) ?? [];
      if (identifier && person && match && !twin && !rival) keys.set(person.key, match.key);
    }
  }
  return keys;
}

/** A line whose ID or email address stays, and whose name is new. */
export interface Rename {
  readonly from: string;
  readonly to: string;
}

/** Whether a renamed line is still the same student. Only the instructor knows, since an ID may be a row number. */
export type ConfirmRename = (rename: Rename) => boolean;

/** The matches without the renamed lines that aren't confirmed. */
function sameStudents(
  before: readonly Person[],
  after: readonly Person[],
  keys: ReadonlyMap<string, string>,
  confirm: ConfirmRename | undefined,
): ReadonlyMap<string, string> {
  const lines = new Map(after.map((line) => [line.key, line]));
  const renames = before.flatMap(({ key, name }) => {
    const line = lines.get(keys.get(key) ?? '');
    const known = [line?.name ?? name, ...(line?.listed?.formerNames ?? [])].map(nameKey);
    return line && !known.includes(nameKey(name)) ? { key, from: name, to: line.name } : [];
  });
  const replaced = renames.filter((rename) => !confirm?.(rename));

  return new Map([...keys].filter(([from]) => !replaced.some(({ key }) => key === from)));
}

/** The new roster's lines, each with the other names that its student has had. */
function withFormerNames(before: readonly Person[], after: readonly Person[], keys: ReadonlyMap<string, string>) {
  const earlier = new Map(before.map((person) => [keys.get(person.key), person]));

  return after.map(({ key, name, listed }) => {
    const old = earlier.get(key);
    const names = [old?.listed?.formerNames, old?.name, listed?.formerNames].flatMap((each) => each ?? []);
    const formerNames = [...new Set(names)].filter((each) => nameKey(each) !== nameKey(name));
    return formerNames.length > 0 ? { ...listed, formerNames } : listed;
  });
}

/**
 * The entries that change with a new roster. What belongs to a line follows it, but to a new name only if that is confirmed.
 * With nobody to ask, only what the instructor has given to the line follows a new name: comments, assignments and changed grades.
 */
export function rosterChanges(entries: Entries, roster: string, confirm?: ConfirmRename): [string, string][] {
  const before = listedIn(entries);
  const after = listedIn(new Map([[ROSTER, roster]]));
  const keys = matchKeys(before, after);
  const students = sameStudents(before, after, keys, confirm);

  const changes = new Map([[ROSTER, JSON.stringify(withFormerNames(before, after, students))]]);
  const moves = new Map([...(confirm ? students : keys)].filter(([from, to]) => from !== to));
  for (const [from, to] of moves) {
    const comment = entries.get(commentKey(from));
    if (!comment) continue;
    if (!changes.has(commentKey(from))) changes.set(commentKey(from), '');
    changes.set(commentKey(to), comment);
  }
  for (const [key, target] of entries) {
    const namesLine = key.startsWith(assignmentKey('')) || (key.startsWith(invitedKey('')) && students.has(target));
    const moved = namesLine && moves.get(target);
    if (moved) changes.set(key, moved);
  }
  for (const [key, value] of entries) {
    if (!value || !key.startsWith(OVERRIDE)) continue;

    const override: Override = JSON.parse(value);
    const person = moves.get(override.person);
    if (person) changes.set(key, JSON.stringify({ ...override, person }));
  }
  return [...changes];
}
