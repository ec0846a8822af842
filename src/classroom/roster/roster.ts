import type { GradedBy } from '../../engine/class/check';
import type { Goal } from '../../engine/ports';
import { toolSetOf, versionsText } from '../../kernel/tool-set';
import type { Language } from '../../text/translated';
import { rosterMessages } from './messages';
import { refusalText } from './refusal-messages';
import type { Submission } from './submissions';

type Goals = readonly Pick<Goal, 'id' | 'level' | 'text'>[];
export type Standing = 'passed' | 'open' | 'unverified' | 'refused' | 'waiting' | 'pending';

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
  /** A later result of the same student counts. */
  readonly superseded: boolean;
  /** Another result that counts has this name, and nothing shows that it is the same student's. */
  readonly hasNamesake: boolean;
}

const nameOf = ({ label }: Submission) => label?.name ?? '';
const byName = new Intl.Collator('ko', { numeric: true }).compare;

/** A name alone proves nothing: the results must also come from one browser or LMS account, or continue one run. */
function isSameStudent(a: Submission, b: Submission): boolean {
  const same = (mine?: string | null, theirs?: string | null) => Boolean(mine) && mine === theirs;
  return (
    nameOf(a) === nameOf(b) &&
    (a.text === b.text || same(a.label?.sender, b.label?.sender) || same(a.verified?.runId, b.verified?.runId))
  );
}

function standingOf({ verified, refused, pending }: Submission): Standing {
  if (pending) return 'pending';
  if (refused) return refused.reason === 'unverified' ? 'unverified' : 'refused';
  if (!verified) return 'waiting';
  return verified.score.passed ? 'passed' : 'open';
}

export function rosterOf(submissions: readonly Submission[]): Row[] {
  const sorted = submissions.toSorted(
    (a, b) => byName(nameOf(a), nameOf(b)) || byName(a.label?.date ?? '', b.label?.date ?? ''),
  );
  const isByName = submissions.some(({ verified }) => verified?.otherValues === false);
  const counted = sorted.filter(
    (submission, at) =>
      submission.verified && !sorted.slice(at + 1).some((later) => later.verified && isSameStudent(submission, later)),
  );
  return sorted.map((submission) => {
    const counts = counted.includes(submission);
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
      superseded: verified !== undefined && !counts,
      hasNamesake: counts && counted.some((other) => other !== submission && nameOf(other) === name),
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

/** The summary matches goals by id, though a goal of an earlier revision may have asked for something else. */
export function countGradedByEarlierGoals(roster: readonly Row[]): number {
  const kinds = roster.filter(({ superseded }) => !superseded).map((row) => row.submission.verified?.gradedBy?.kind);
  return kinds.filter((kind) => kind === 'earlier' || kind === 'released').length;
}

/** What the instructor should know about a row. */
export function notesOf({ submission, copies, otherValues, superseded, hasNamesake }: Row, language: Language): string {
  const words = rosterMessages[language];
  const { refused, recorded, verified, pending } = submission;
  const claimed = Object.values(recorded?.verdicts ?? {});
  const notes = [
    refused && refusalText(refused, language),
    pending && words.pending(pending.seconds),
    recorded && words.recorded(claimed.filter((verdict) => verdict === 'met').length, claimed.length),
    verified?.gradedBy && gradedByText(verified.gradedBy, language),
    copies.length > 0 && words.copies(copies.join(', ')),
    submission.label?.restored && words.restored,
    otherValues && words.otherValues,
    superseded && words.superseded,
    hasNamesake && words.namesake,
  ];
  return notes.filter(Boolean).join(' ');
}

function gradedByText(by: GradedBy, language: Language): string {
  const words = rosterMessages[language].gradedBy;
  if (by.kind === 'released') return words.released(by.release);
  if (by.kind !== 'regraded') return words[by.kind];
  return by.lost.length === 0 ? words.regraded : `${words.regraded} ${words.lost(by.lost.join(', '))}`;
}
