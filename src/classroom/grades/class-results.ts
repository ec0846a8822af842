import type { Entries } from '../gradebook/entries';
import { type Student, studentsOf } from '../gradebook/students';
import { type Row, rosterOf } from '../roster/roster';
import type { Submission } from '../roster/submissions';
import { withInheritedGrades } from './inherited';
import { RECEIVED } from './keys';
import { holdersOf, type Override, overridesIn, overridesOf } from './overrides';
import { withSittings } from './sitting-results';

interface ClassResults {
  readonly students: readonly Student[];
  readonly submissions: readonly Submission[];
  /** The rows for some of `submissions`, which are listed under `lab`. */
  rowsOf(lab: string, submissions: readonly Submission[]): Row[];
}

/** Joins graded results with what the class's entries say about them. Every view and export of a class starts here. */
export function classResults(graded: readonly Submission[], entries: Entries): ClassResults {
  const dated = graded.map((submission) => withServerTime(submission, entries));
  const submissions = withSittings(withInheritedGrades(dated, entries), entries);
  const overrides = overridesIn(entries);
  const students = studentsOf(submissions, entries, holdersOf(overrides));
  const blanks = students.flatMap((student) => addBlanks(student, overridesOf(student, overrides)));

  return {
    students,
    submissions: [...submissions, ...blanks],
    rowsOf: (lab, listed) =>
      rosterOf(
        listed,
        students,
        overrides.filter((override) => override.lab === lab),
      ),
  };
}

function withServerTime(submission: Submission, entries: Entries): Submission {
  const { label } = submission;
  const time = label && entries.get(RECEIVED + label.digest);
  return time ? { ...submission, label: { ...label, date: new Date(Number(time)).toISOString() } } : submission;
}

/** A grade for a student who has handed nothing in needs a row too. */
function addBlanks(student: Student, overrides: readonly Override[]): Submission[] {
  const [{ name, submissions }] = student;
  const handedIn = new Set(student.flatMap((person) => person.submissions.map(({ label }) => label?.lab)));
  const latest = new Map(overrides.map((override) => [override.lab, override]));
  const blanks = [...latest.values()]
    .filter(({ lab, to }) => to && !handedIn.has(lab))
    .map(({ lab }) => ({ source: '', text: '', label: { name, lab, date: '', release: '' }, isBlank: true }));

  submissions.push(...blanks);
  return blanks;
}
