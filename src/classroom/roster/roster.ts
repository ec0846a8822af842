import type { GradedBy } from '../../engine/class/check';
import type { Goal } from '../../engine/ports';
import { RELEASE } from '../../kernel/release';
import { toolSetOf, versionsText } from '../../kernel/tool-set';
import { failureReport } from '../../lab/grading/failure-report';
import { fullPointsReason } from '../../lab/grading/full-points';
import type { Score } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import { type Student, studentsOf } from '../gradebook/students';
import { type Override, overridesOf } from '../grades/overrides';
import { claimText } from './claims';
import { type CountedResult, countedResult } from './counted-result';
import { rosterMessages } from './messages';
import { refusalText } from './refusal-messages';
import type { Submission } from './submissions';

export type Goals = readonly Pick<Goal, 'id' | 'level' | 'text'>[];
export type Standing = 'passed' | 'open' | 'unverified' | 'refused' | 'waiting' | 'pending' | 'begun';

/** A submission, compared with the others. Only the one that counts has a grade. */
export interface Row extends Partial<CountedResult> {
  readonly submission: Submission;
  /** Its index among the submissions. */
  readonly number: number;
  readonly name: string;
  /** The key of its student's first `Person`. */
  readonly person?: string;
  readonly standing: Standing;
  /** Others who handed in the same run, or one that goes on from it. */
  readonly copies: readonly string[];
  /** Its variables are not those of its name, though other students' are. With one link for the whole class, nobody's would be. */
  readonly otherValues: boolean;
  /** How often the exam was sat. The result that counts also tells of later sittings. */
  readonly sittings?: number;
  /** Another result of the same student counts. */
  readonly superseded: boolean;
  /** Another result that counts has this name, and nothing shows that it is the same student's. */
  readonly hasNamesake: boolean;
}

const byName = new Intl.Collator('ko', { numeric: true }).compare;

function standingOf({ verified, refused, pending, sitting }: Submission, grade?: Score): Standing {
  if (grade) return grade.passed ? 'passed' : 'open';
  if (sitting?.isRunning) return 'begun';
  if (pending) return 'pending';
  if (refused) return refused.reason === 'unverified' ? 'unverified' : 'refused';
  if (!verified) return 'waiting';
  return verified.score.passed ? 'passed' : 'open';
}

/** A lab is complete, and an exam is passed. */
export function standingNames(language: Language, isExam = false): Record<Standing, string> {
  const { standings, examStandings } = rosterMessages[language];
  return isExam ? { ...standings, ...examStandings } : standings;
}

/** The text decides between results of one instant, so that the order of arrival never matters. */
export const newestFirst = (a: Submission, b: Submission): number =>
  (b.sitting?.number ?? 0) - (a.sitting?.number ?? 0) ||
  byName(b.label?.date ?? '', a.label?.date ?? '') ||
  Number(a.text < b.text) - Number(a.text > b.text);

/** The results of one lab. Each student's best counts. `students` has whose they are, and may have other labs' results too. */
export function rosterOf(
  submissions: readonly Submission[],
  students: readonly Student[] = studentsOf(submissions, new Map()),
  overrides: readonly Override[] = [],
): Row[] {
  const owners = new Map(
    students.flatMap((student) =>
      student.flatMap((person) => person.submissions.map((each) => [each, student] as const)),
    ),
  );
  const nameOf = (submission: Submission) => owners.get(submission)?.[0].listed?.name ?? submission.label?.name ?? '';

  const totals = new Set(submissions.flatMap(({ verified }) => verified?.score.of ?? []));
  const [total] = totals.size === 1 ? totals : [];
  const grades = new Map<Submission, CountedResult>();
  const sittings = new Map<Submission, number>();
  for (const own of Map.groupBy(submissions, (each) => owners.get(each) ?? each).values()) {
    const student = owners.get(own[0]);
    const best = countedResult(own.toSorted(newestFirst), student && overridesOf(student, overrides).at(-1), total);
    if (!best) continue;

    grades.set(best.submission, best);
    const counts = own.flatMap(({ label }) => label?.sittings ?? []);
    if (counts.length > 0) sittings.set(best.submission, Math.max(...counts));
  }

  const sorted = submissions.toSorted((a, b) => byName(nameOf(a), nameOf(b)) || newestFirst(b, a));
  const runs = Map.groupBy(sorted, ({ verified }) => verified?.runId);
  const isByName = submissions.some(({ verified, sitting }) => !sitting && verified?.otherValues === false);
  return sorted.map((submission) => {
    const { verified, label } = submission;
    const name = nameOf(submission);
    const counted = grades.get(submission);
    const grade = counted?.grade;
    const same = (verified?.runId && runs.get(verified.runId)) || [];
    const copies = same.filter(
      (other) => owners.get(other) !== owners.get(submission) && other.label?.name !== label?.name,
    );
    return {
      ...counted,
      submission,
      number: submissions.indexOf(submission),
      name,
      person: owners.get(submission)?.[0].key,
      standing: standingOf(submission, grade),
      copies: [...new Set(copies.map(nameOf))],
      otherValues: isByName && verified?.otherValues === true,
      sittings: sittings.get(submission) ?? label?.sittings,
      superseded: verified !== undefined && !grade,
      hasNamesake:
        grade !== undefined && [...grades.keys()].some((other) => other !== submission && nameOf(other) === name),
    };
  });
}

/** Results from before 0.6.0 don't record their mode. */
export const modeText = ({ submission: { label } }: Row, language: Language): string =>
  label ? rosterMessages[language].modes[label.mode ?? 'unknown'] : '';

/** Whether tool sets are worth a column. A class that used only the course's gets the reports of earlier releases. */
export const namesTools = (roster: readonly Row[]): boolean =>
  roster.some(({ submission }) => submission.label?.tools !== undefined);

/** The versions that a result was made and replayed with. */
export const toolsText = ({ submission: { label } }: Row): string => (label ? versionsText(toolSetOf(label)) : '');

export const verdictOf = ({ submission }: Row, goal: string) =>
  submission.verified?.verdicts.find((each) => each.goal === goal);

/** The goals that get a column: the lab's, or those of all papers if each student had their own. */
export function goalColumnsOf(goals: Goals, roster: readonly Row[]): Goals {
  const drawn = roster.flatMap(({ submission }) => [...(submission.verified?.ownGoals ?? []).entries()]);
  if (drawn.length === 0) return goals;

  const inPaperOrder = drawn.sort(([a], [b]) => a - b);
  return [...new Map(inPaperOrder.map(([, goal]) => [goal.id, goal])).values()];
}

/** For each goal: how many have met it, for whom it is the first open required goal, and their most common reason. */
export function goalSummaryOf(goals: Goals, roster: readonly Row[]) {
  const counted = roster.filter(({ submission, superseded }) => submission.verified && !superseded);
  // A result for an earlier revision has no verdict on a goal that was added since.
  const isOpen = (row: Row, goal: string) => (verdictOf(row, goal)?.verdict ?? 'met') !== 'met';
  return goals.map((goal) => {
    const rows = counted.filter((row) => verdictOf(row, goal.id));
    const held = rows.filter(
      (row) => !row.grade?.passed && goals.find(({ id, level }) => level === 'required' && isOpen(row, id)) === goal,
    );
    const reasons = held.flatMap((row) => verdictOf(row, goal.id)?.reason ?? []);
    const times = (text: string) => reasons.filter(({ en }) => en === text).length;
    const [reason] = reasons.toSorted((a, b) => times(b.en) - times(a.en));
    return {
      goal,
      met: rows.filter((row) => !isOpen(row, goal.id)).length,
      of: rows.length,
      held: held.map(({ name }) => name),
      reason,
    };
  });
}

/** Their grades are higher than the summary of the current goals suggests. */
export function countGradedByEarlierGoals(roster: readonly Row[]): number {
  const kinds = roster.filter(({ superseded }) => !superseded).map((row) => row.submission.verified?.gradedBy?.kind);
  return kinds.filter((kind) => kind === 'earlier' || kind === 'released').length;
}

/** The release that made a result whose replay or test fails here. For work that was finished in this one, no other can help. */
export function releaseToGrade({ refused, verified, label }: Submission): string | undefined {
  const failsHere = refused?.reason === 'unverified' || refused?.reason === 'crash' || verified?.failsTestAfterUpgrade;
  return failsHere && label?.release !== RELEASE ? label?.release : undefined;
}

/** What the instructor should know about a row. */
export function notesOf(row: Row, language: Language): string {
  const { submission, copies, otherValues, sittings, superseded, hasNamesake, override, lacksRevision, spansUpgrade } =
    row;
  const words = rosterMessages[language];
  const { refused, recorded, verified, pending } = submission;
  const otherRelease = releaseToGrade(submission);
  const notes = [
    fullPointsNote(row, language),
    override && words.changed(override.reason),
    override && verified && words.replayGives(verified.score.points, verified.score.of),
    sittingText(submission, language),
    submission.isUntimed && words.untimed,
    ...ungradedNotes(submission, language),
    refused && refusalText(refused, language),
    pending && words.pending(pending.seconds),
    recorded && claimText(recorded, language),
    otherRelease && !override && (verified ? words.testWith(otherRelease) : words.gradeWith(otherRelease)),
    verified?.gradedBy && gradedByText(verified.gradedBy, language),
    verified?.isInDoubt && !override && words.isInDoubt,
    lacksRevision && words.lacksRevision,
    spansUpgrade && words.spansUpgrade,
    row.hasOpenResult && words.hasOpenResult,
    copies.length > 0 && words.copies(copies.join(', ')),
    submission.label?.restored && words.restored,
    submission.label?.gaveUp && words.gaveUp,
    sittings && words.sittings(sittings),
    otherValues && words.otherValues,
    superseded && words.superseded,
    hasNamesake && words.namesake,
  ];
  return notes.filter(Boolean).join(' ');
}

/** Also beside full points, since the rest of a job may undo what has earned them. */
export function ungradedNotes({ verified }: Submission, language: Language): string[] {
  if (!verified?.ungraded) return [];

  return [...new Set(verified.ungraded.map(({ kind, machine }) => rosterMessages[language].ungraded[kind](machine)))];
}

/** Why a result with all the points hasn't passed. Empty for any other, and where the instructor has given the reason. */
export function fullPointsNote({ grade, override, submission: { verified } }: Row, language: Language): string {
  const reason = verified && !override && fullPointsReason(grade ?? verified.score, verified.exam ? 'test' : 'goal');
  if (!reason) return '';

  const failed = verified.exam?.faults.filter(({ verdict }) => verdict === 'failed') ?? [];
  return [reason[language], ...new Set(failed.map((trial) => failureReport(trial, language).headline))].join(' ');
}

/** Empty for a result that is no sitting on the class server. */
export function sittingText(submission: Submission, language: Language): string {
  const { sitting, verified } = submission;
  if (!sitting) return '';

  const words = rosterMessages[language];
  const outcome = verified
    ? `${verified.score.points} / ${verified.score.of}`
    : words.standings[standingOf(submission)];
  return words.sitting(sitting.number, outcome);
}

function gradedByText(by: GradedBy, language: Language): string {
  const words = rosterMessages[language].gradedBy;
  if (by.kind === 'released') return words.released(by.release, by.earned.points, by.earned.of);
  if (by.kind === 'earlier') return words.earlier(by.earned.points, by.earned.of);
  if (by.kind === 'equivalent') return words.equivalent;
  return by.lost.length === 0 ? words.regraded : `${words.regraded} ${words.lost(by.lost.join(', '))}`;
}
