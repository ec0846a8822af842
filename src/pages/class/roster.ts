import type { GradedBy } from '../../engine/class/check';
import type { Goal, Language } from '../../engine/ports';
import { classMessages } from './messages';
import { refusalText } from './student/refusal-messages';
import type { Submission } from './submissions';

type Goals = readonly Pick<Goal, 'id' | 'level' | 'text'>[];
export type Standing = 'passed' | 'open' | 'unverified' | 'refused' | 'waiting';

/** A submission, compared with the others. */
export interface Row {
  readonly submission: Submission;
  /** Its index among the submissions. */
  readonly number: number;
  readonly name: string;
  readonly standing: Standing;
  /** Others who handed in the same run, or one that goes on from it. */
  readonly copies: readonly string[];
  /** Its variables are not those of its name, though other students' are. With one link for the whole class, nobody's would be. */
  readonly otherValues: boolean;
  /** A later result of that name counts. */
  readonly superseded: boolean;
}

const nameOf = ({ label }: Submission) => label?.name ?? '';
const byName = new Intl.Collator('ko', { numeric: true }).compare;

function standingOf({ verified, refused }: Submission): Standing {
  if (refused) return refused.reason === 'unverified' ? 'unverified' : 'refused';
  if (!verified) return 'waiting';
  return verified.score.passed ? 'passed' : 'open';
}

export function rosterOf(submissions: readonly Submission[]): Row[] {
  const sorted = submissions.toSorted(
    (a, b) => byName(nameOf(a), nameOf(b)) || byName(a.label?.date ?? '', b.label?.date ?? ''),
  );
  const isByName = submissions.some(({ verified }) => verified?.otherValues === false);
  return sorted.map((submission, at) => {
    const { verified } = submission;
    const name = nameOf(submission);
    const same = verified?.runId ? sorted.filter((other) => other.verified?.runId === verified.runId) : [];
    return {
      submission,
      number: submissions.indexOf(submission),
      name,
      standing: standingOf(submission),
      copies: [...new Set(same.map(nameOf))].filter((other) => other !== name),
      otherValues: isByName && verified?.otherValues === true,
      superseded:
        verified !== undefined && sorted.slice(at + 1).some((later) => later.verified && nameOf(later) === name),
    };
  });
}

export const verdictOf = ({ submission }: Row, goal: string) =>
  submission.verified?.verdicts.find((each) => each.goal === goal);

/** For each goal: how many have met it, for whom it is the first open required goal, and their most common reason. */
export function goalSummaryOf(goals: Goals, roster: readonly Row[]) {
  const counted = roster.filter(({ submission, superseded }) => submission.verified && !superseded);
  // A result for an earlier revision has no verdict on a goal that was added since.
  const isOpen = (row: Row, goal: string) => (verdictOf(row, goal)?.verdict ?? 'met') !== 'met';
  return goals.map((goal) => {
    const rows = counted.filter((row) => verdictOf(row, goal.id));
    const held = rows.filter((row) => goals.find(({ id, level }) => level === 'required' && isOpen(row, id)) === goal);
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

/** What the instructor should know about a row. */
export function notesOf({ submission, copies, otherValues, superseded }: Row, language: Language): string {
  const words = classMessages[language];
  const { refused, recorded, verified } = submission;
  const claimed = Object.values(recorded?.verdicts ?? {});
  const notes = [
    refused && refusalText(refused, language),
    recorded && words.recorded(claimed.filter((verdict) => verdict === 'met').length, claimed.length),
    verified?.gradedBy && gradedByText(verified.gradedBy, language),
    copies.length > 0 && words.copies(copies.join(', ')),
    otherValues && words.otherValues,
    superseded && words.superseded,
  ];
  return notes.filter(Boolean).join(' ');
}

function gradedByText(by: GradedBy, language: Language): string {
  const words = classMessages[language].gradedBy;
  if (by.kind === 'released') return words.released(by.release);
  if (by.kind === 'equivalent') return words.equivalent;
  return by.lost.length === 0 ? words.regraded : `${words.regraded} ${words.lost(by.lost.join(', '))}`;
}

/** Starts with a byte order mark, so that Excel reads UTF-8. Unverified verdicts stay out of the numeric columns. */
export function csvOf(goals: Goals, roster: readonly Row[], language: Language): string {
  const words = classMessages[language];
  const { name, standing, points, of, exam, minutes, date, source, notes, release, recorded } = words.columns;
  const head = [
    name,
    standing,
    points,
    of,
    ...goals.map(({ id }) => id),
    exam,
    minutes,
    date,
    source,
    notes,
    release,
    recorded,
  ];
  const lines = roster.map((row) => {
    const { verified, label, source } = row.submission;
    const claimed = Object.entries(row.submission.recorded?.verdicts ?? {});
    const shares = goals
      .map(({ id }) => verdictOf(row, id))
      .map((judged) => judged && (judged.verdict === 'met' ? 1 : (judged.credit ?? 0)));
    return [
      row.name,
      words.standings[row.standing],
      verified?.score.points,
      verified?.score.of,
      ...shares,
      verified?.exam ? words.exam(verified.exam.passed) : '',
      verified && Math.round(verified.elapsed / 60_000),
      label?.date,
      source,
      notesOf(row, language),
      label && `Quorate ${label.release}`,
      claimed.map(([goal, verdict]) => `${goal}: ${words.verdicts[verdict]}`).join('; '),
    ];
  });
  return `\ufeff${[head, ...lines].map((cells) => `${cells.map(cellOf).join(',')}\r\n`).join('')}`;
}

/** What a spreadsheet would run as a formula, or change as a number or a date, unless an apostrophe stands before it. */
const NOT_TEXT = /^\s*[=+\-@＝＋－＠]|^[\t\r]|^(?![1-9]\d{0,10}$)\d[\d\s.,:/eE+-]*$/;

function cellOf(value: string | number = ''): string {
  if (typeof value === 'number' || value === '') return String(value);
  return `"${NOT_TEXT.test(value) ? "'" : ''}${value.replaceAll('"', '""')}"`;
}
