import { bestGrade, improves, scaledTo } from '../../lab/grading/grade';
import type { Score } from '../../lab/grading/score';
import type { Entries } from '../gradebook/entries';
import type { Person, Student } from '../gradebook/students';
import { randomId } from '../live/joining';
import { MEMBER_PREFIX } from '../live/protocol';
import { OVERRIDE, valuesUnder } from './keys';

/** The instructor's change of one student's grade in one lab. None is ever deleted: a later one replaces it. */
export interface Override {
  /** The key of a `Person`. */
  readonly person: string;
  /** Who that was, for when they have left the class or the roster. */
  readonly holder?: Pick<Person, 'name' | 'sender'>;
  readonly lab: string;
  /** Orders the changes of one grade, whatever the clocks say. */
  readonly number: number;
  /** In ms since 1970. */
  readonly at: number;
  readonly from?: Score;
  /** Absent if the student's results count again. */
  readonly to?: Score;
  /** A better result still counts, as it does after an accepted claim. */
  readonly isMinimum?: boolean;
  readonly reason: string;
}

/** Oldest first. */
export const overridesIn = (entries: Entries): Override[] =>
  valuesUnder<Override>(entries, OVERRIDE).sort((a, b) => a.number - b.number || a.at - b.at);

export const overridesOf = (student: Student, overrides: readonly Override[]): Override[] =>
  overrides.filter(({ person }) => student.some(({ key }) => key === person));

/** The people who have a grade from the instructor. */
export function holdersOf(overrides: readonly Override[]): Person[] {
  const latest = new Map(overrides.map((override) => [`${override.person} ${override.lab}`, override]));
  return [...latest.values()].flatMap(({ person, holder, to }) =>
    holder && to ? { ...holder, key: person, submissions: [] } : [],
  );
}

export function overrideEntry(
  entries: Entries,
  student: Student,
  change: Omit<Override, 'person' | 'holder' | 'number'>,
): [string, string] {
  // A member or a browser outlasts a change of the roster.
  const person = student.find(({ sender }) => sender?.startsWith(MEMBER_PREFIX)) ?? student.at(-1) ?? student[0];
  const number = (overridesIn(entries).at(-1)?.number ?? 0) + 1;
  const override: Override = {
    ...change,
    person: person.key,
    holder: { name: person.name, sender: person.sender },
    number,
  };
  return [OVERRIDE + randomId(), JSON.stringify(override)];
}

/** The grade that an override gives, as a share of `of` points. Undefined if the `earned` one counts. */
export function overriddenGrade(override?: Override, earned?: Score, of?: number): Score | undefined {
  if (!override?.to) return undefined;

  const grade = scaledTo(override.to, of ?? override.to.of);
  if (!override.isMinimum || !earned) return grade;
  return improves(grade, earned) ? bestGrade([grade, earned]) : undefined;
}
