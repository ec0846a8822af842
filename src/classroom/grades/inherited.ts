import type { VerifiedResult } from '../../engine/class/check';
import { bestAttempt, bestGrade, exceeds, scaledTo } from '../../lab/grading/grade';
import type { Score } from '../../lab/grading/score';
import { type Entries, gradesKey } from '../gradebook/entries';
import { wasEverRegraded, withdrawalsOf } from '../gradebook/kept-labs';
import { type Student, studentsOf } from '../gradebook/students';
import type { Grades } from '../live/protocol';
import { isChecked, type Submission, unchecked } from '../roster/submissions';
import { stillStands } from './basis';
import { INHERITED, valuesUnder } from './keys';

/** A class file or backup of 1.1.0 has no records. It has only the grade that each student was told, without naming a result. */
interface InheritedGrade {
  readonly student: string;
  readonly lab: string;
  readonly grade: Score;
  readonly earned?: Score;
  readonly withdrawn: readonly string[];
}

const inheritedKey = (student: string, lab: string) => `${INHERITED}${student}/${lab}`;

/** The entries that keep those grades. Call it before anything changes in the class. */
export function inheritedEntries(entries: Entries): [string, string][] {
  const told = [...entries].filter(([key, value]) => value && key.startsWith(gradesKey('')));
  return told.flatMap(([toldKey, value]) => {
    const student = toldKey.slice(gradesKey('').length);
    const grades: Grades = JSON.parse(value);

    return Object.entries(grades).flatMap(([lab, { points, of, passed, earned, regrade, isRecorded }]) => {
      const key = inheritedKey(student, lab);
      if (isRecorded || entries.has(key)) return [];

      // The instructor's page may have been closed between a regrade and telling of it.
      if (regrade && !wasEverRegraded(entries, lab)) return [];
      const withdrawn = regrade ? withdrawalsOf(entries, lab) : [];
      const inherited: InheritedGrade = { student, lab, grade: { points, of, passed }, earned, withdrawn };
      return [[key, JSON.stringify(inherited)] as [string, string]];
    });
  });
}

/** Where none of a student's results earns an inherited grade any more, the one that comes nearest gets it. */
export function withInheritedGrades(submissions: readonly Submission[], entries: Entries): readonly Submission[] {
  const inherited = valuesUnder<InheritedGrade>(entries, INHERITED);
  if (inherited.length === 0) return submissions;

  const students = studentsOf(submissions, entries);
  const raised = new Map<Submission, Submission>();
  for (const [lab, grades] of Map.groupBy(inherited, (each) => each.lab)) {
    const withdrawn = withdrawalsOf(entries, lab);
    for (const kept of grades.filter((each) => stillStands(each.withdrawn, withdrawn))) {
      const result = resultBehind(kept.grade, resultsFor(kept, students));
      if (result) raised.set(result, { ...unchecked(result), verified: verifiedAs(kept, result) });
    }
  }
  return submissions.map((each) => raised.get(each) ?? each);
}

/** Deletes the inherited grades that records have confirmed. Such a grade then follows its result, if that is reassigned. */
export function confirmedInheritance(submissions: readonly Submission[], entries: Entries): [string, string][] {
  const inherited = valuesUnder<InheritedGrade>(entries, INHERITED);
  const students = inherited.length > 0 ? studentsOf(submissions, entries) : [];
  return inherited
    .filter((kept) => isEarned(kept.grade, resultsFor(kept, students)))
    .map(({ student, lab }) => [inheritedKey(student, lab), '']);
}

function resultsFor({ student, lab }: InheritedGrade, students: readonly Student[]): Submission[] {
  const people = students.find((each) => each.some(({ sender }) => sender === student)) ?? [];
  return people.flatMap((person) => person.submissions).filter(({ label }) => label?.lab === lab);
}

function isEarned(grade: Score, own: readonly Submission[]): boolean {
  const earned = bestGrade(own.map(({ verified }) => verified?.score));
  return earned !== undefined && !exceeds(grade, earned);
}

function resultBehind(grade: Score, own: readonly Submission[]): Submission | undefined {
  if (isEarned(grade, own)) return undefined;

  const older = own.filter(predatesRecords).reverse();
  if (!older.every(isChecked)) return undefined;
  return (
    bestAttempt(older, ({ verified, recorded }) => (verified ?? recorded?.replayed ?? recorded)?.score)?.attempt ??
    older[0]
  );
}

/** Records came with 1.2.0. */
const predatesRecords = ({ label }: Submission): boolean => /^(0|1\.[01])\./.test(label?.release ?? '');

/** Only the total is known, so the goals of a result that no longer replays stay blank. */
function verifiedAs({ grade, earned }: InheritedGrade, { verified, recorded }: Submission): VerifiedResult {
  const steps = recorded?.steps ?? [];
  const replayed = verified ?? recorded?.replayed;
  return {
    verdicts: [],
    points: {},
    examPoints: 0,
    exam: null,
    elapsed: steps.at(-1)?.time ?? 0,
    steps,
    runId: null,
    otherValues: false,
    ...replayed,
    score: scaledTo(grade, (replayed ?? recorded)?.score?.of ?? grade.of),
    gradedBy: earned && { kind: 'earlier', earned },
  };
}
