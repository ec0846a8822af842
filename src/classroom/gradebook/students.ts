import * as z from 'zod/mini';
import { MEMBER_PREFIX } from '../live/protocol';
import type { Submission } from '../roster/submissions';
import { assignmentKey, type Entries, membersIn, ROSTER } from './entries';

export const rosterSchema = z.array(
  z.object({
    name: z.string(),
    id: z.string(),
    email: z.string(),
    /** This student's names in earlier rosters. Members and results keep the name that they came with. */
    formerNames: z.optional(z.array(z.string())),
  }),
);
export type RosterEntry = z.infer<typeof rosterSchema>[number];

/** A line of the roster, or a name as one browser gave it. A student may be several of these. */
export interface Person {
  readonly key: string;
  readonly name: string;
  readonly listed?: RosterEntry;
  readonly sender?: string;
  readonly submissions: Submission[];
}

/** The first person names the student. */
export type Student = [Person, ...Person[]];

const wordsOf = (name: string) =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]/g, '')
    .normalize('NFC')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [name];

/** A name without its case, accents, spaces and punctuation. */
export const nameKey = (name: string): string => wordsOf(name).join('');

/** "Doe, Jane" is Jane Doe. */
export const spellingsOf = (name: string): string[] => [nameKey(name), wordsOf(name).sort().join(' ')];

export const senderKey = (name: string, sender: string): string => `sender/${nameKey(name)}/${sender}`;

const isMember = ({ sender }: Person) => sender?.startsWith(MEMBER_PREFIX) === true;

/**
 * Decides whose each result is. Where that is in doubt, the rows stay apart until the instructor assigns them. The `kept` people
 * stay even without results, membership or a line of the roster.
 */
export function studentsOf(
  submissions: readonly Submission[],
  entries: Entries,
  kept: readonly Person[] = [],
): Student[] {
  const listed = listedIn(entries);
  const unlisted = kept.filter(({ key }) => !listed.some((line) => line.key === key));
  const senders = sendersOf(submissions, entries, unlisted);
  const known = new Set([...listed, ...senders].map(({ key }) => key));
  const targetOf = ({ key }: Person) => entries.get(assignmentKey(key)) ?? '';
  const assigned = senders.filter((person) => known.has(targetOf(person)));
  const matchesOf = rosterIndex(listed);
  const students = new Map([...listed, ...senders].map((person): [string, Student] => [person.key, [person]]));
  const merge = (from: string, into: string) => {
    const [moved, target] = [students.get(from), students.get(into)];
    if (!moved || !target || moved === target) return;
    target.push(...moved);
    for (const { key } of moved) students.set(key, target);
  };
  const free = senders.filter((person) => !assigned.includes(person));
  for (const namesakes of Map.groupBy(
    free,
    ({ name }) =>
      matchesOf(name)
        .map(({ key }) => key)
        .join() || nameKey(name),
  ).values()) {
    // Merely joining under a name must not take the results off its line of the roster.
    const active = namesakes.filter((person) => person.submissions.length > 0);
    const group = namesakes.filter((a) => active.includes(a) || !active.some((b) => mayDiffer(a, b)));
    const [first] = group as Student;
    const [match, namesake] = matchesOf(first.name);
    // Giving a line of the roster to one namesake must not hand it to the other as well.
    const rivals = [...group, ...assigned.filter((person) => targetOf(person) === match?.key)];
    if (namesake || rivals.some((a) => group.some((b) => a !== b && mayDiffer(a, b)))) continue;
    for (const { key } of group) merge(key, (match ?? first).key);
  }
  for (const person of assigned) merge(person.key, targetOf(person));
  return [...new Set(students.values())];
}

export const rosterIn = (entries: Entries): RosterEntry[] => JSON.parse(entries.get(ROSTER) || '[]');

export function listedIn(entries: Entries): Person[] {
  const roster = rosterIn(entries);
  const counts = new Map<string, number>();
  return roster.map((listed) => {
    // Comments are stored under this key, so it must survive a roster that is sorted again or gains a column.
    const isShared = roster.some((other) => other !== listed && other.name === listed.name);
    const stem = `roster/${nameKey(listed.name)}/${isShared ? listed.id || listed.email : ''}`;
    counts.set(stem, (counts.get(stem) ?? 0) + 1);
    return { key: `${stem}/${counts.get(stem)}`, name: listed.name, listed, submissions: [] };
  });
}

/** The name that the roster has for each member of a live class, who may have joined by an ID or an email address. */
export function listedNames(students: readonly Student[]): Map<string, string> {
  return new Map(
    students.flatMap(([{ listed }, ...others]) =>
      others.flatMap(({ sender, name }): [string, string][] => {
        if (!listed || !sender) return [];

        // A namesake's "Name (ID)" says more than the name.
        const hasId = nameKey(name) !== nameKey(listed.name) && nameKey(name).includes(nameKey(listed.name));
        return [[sender, hasId && listed.id ? `${listed.name} (${listed.id})` : listed.name]];
      }),
    ),
  );
}

/** A result that is left open still shows whose run it is, if it replays. */
const replayOf = ({ verified, recorded }: Submission) => verified ?? recorded?.replayed;

function sendersOf(submissions: readonly Submission[], entries: Entries, kept: readonly Person[]): Person[] {
  const people = new Map<string, Person>();
  const personOf = ({ name, sender }: { name: string; sender?: string }, runId?: string | null) => {
    // Results of 0.1.0 name no browser.
    const key = senderKey(name, sender ?? runId ?? '');
    const person = people.get(key) ?? { key, name, sender, submissions: [] };
    people.set(key, person);
    return person;
  };
  for (const member of membersIn(entries)) personOf(member);
  for (const each of submissions) if (each.label) personOf(each.label, replayOf(each)?.runId).submissions.push(each);
  for (const person of kept) if (!people.has(person.key)) people.set(person.key, person);
  return [...people.values()].sort((a, b) => a.key.localeCompare(b.key, 'ko', { numeric: true }));
}

/** Finds lines of the roster by what a student typed: a name, an ID or an email address, or the name with either. */
export function rosterIndex(people: readonly Person[]): (name: string) => Person[] {
  const forms = people.flatMap((person) => {
    const { name = '', id = '', email = '', formerNames = [] } = person.listed ?? {};
    return [name, ...formerNames]
      .flatMap((each) => [each, id, email, `${each} ${id}`, `${id} ${each}`, `${each} ${email}`])
      .filter(Boolean)
      .flatMap(spellingsOf)
      .map((form) => ({ form, person }));
  });
  const index = Map.groupBy(forms, ({ form }) => form);
  return (name) => [
    ...new Set(spellingsOf(name).flatMap((form) => index.get(form)?.map(({ person }) => person) ?? [])),
  ];
}

/** Two of one name may be two people if each has joined the class, or if they did the same lab in runs of their own. */
function mayDiffer(a: Person, b: Person): boolean {
  if (a.sender !== undefined && a.sender === b.sender) return false;
  if (isMember(a) && isMember(b)) return true;
  const isSameRun = a.submissions.flatMap((one) =>
    b.submissions.flatMap((other) => {
      const [first, second] = [replayOf(one), replayOf(other)];
      return first && second && other.label?.lab === one.label?.lab ? first.runId === second.runId : [];
    }),
  );
  return isSameRun.length > 0 && !isSameRun.includes(true);
}
