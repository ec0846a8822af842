import type { Score } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import type { Cell, Gradebook } from '../gradebook/gradebook';
import { gradebookMessages } from '../gradebook/messages';
import { sharedBrowserNotes } from '../gradebook/shared-browsers';
import { listedNames } from '../gradebook/students';
import { unjoinedIn } from '../gradebook/unjoined';
import { MEMBER_PREFIX } from '../live/protocol';
import { claimText } from '../roster/claims';
import { csvText } from '../roster/csv';
import { rosterMessages } from '../roster/messages';
import { refusalText } from '../roster/refusal-messages';
import { ungradedNotes } from '../roster/roster';
import type { Submission } from '../roster/submissions';
import { rulesOf } from './changes';
import { sittingMessages } from './messages';
import type { ExamOverview } from './overview';
import { countedVersion, endOf, isFinishedLate, isSameVersion, type Sitting, stateOf, versionsOf } from './sitting';

/** A line of the instructor's list for one exam. */
export interface Examinee {
  /** A member's id, or the key of a line of the roster. */
  readonly id: string;
  readonly name: string;
  readonly listedId?: string;
  readonly hasJoined: boolean;
  /** Another member may be the same person, with sittings of their own. */
  readonly hasNamesake?: boolean;
  /** The class has a roster, and their name isn't on it. */
  readonly isUnlisted?: boolean;
  readonly sittings: readonly Sitting[];
  readonly cell?: Cell;
}

const byName = new Intl.Collator('ko', { numeric: true }).compare;

/** The class's members, those who sat and were removed, and those on the roster who never joined. */
export function examineesOf(exam: ExamOverview, { rows, columns }: Gradebook): Examinee[] {
  const names = listedNames(rows.map(({ student }) => student));
  const column = columns.findIndex(({ id }) => id === exam.lab);
  const hasRoster = rows.some(({ student: [{ listed }] }) => listed);

  // The gradebook may not have heard of the latest sitting yet.
  const people = new Map<string, Omit<Examinee, 'id' | 'sittings'>>(
    exam.sittings.map(({ student, name }) => [student, { name, hasJoined: true }]),
  );
  for (const { student, cells, flags } of rows) {
    const [{ listed }] = student;
    const common = { listedId: listed?.id, cell: cells[column], isUnlisted: hasRoster && !listed };
    const members = student.flatMap(({ sender, name }) => (sender?.startsWith(MEMBER_PREFIX) ? { sender, name } : []));
    const hasNamesake = members.length > 1 || (!listed && flags.includes('namesake'));

    for (const { sender, name } of members)
      people.set(sender, { ...common, name: names.get(sender) ?? name, hasJoined: true, hasNamesake });
  }
  for (const { student, cells, name } of unjoinedIn(rows))
    people.set(student[0].key, { listedId: student[0].listed?.id, cell: cells[column], name, hasJoined: false });

  return [...people]
    .map(([id, person]) => ({ ...person, id, sittings: exam.sittings.filter(({ student }) => student === id) }))
    .sort((a, b) => byName(a.name, b.name));
}

export const phaseOf = (sitting: Sitting | undefined, now: number) =>
  sitting ? (endOf(sitting, now)?.by ?? 'running') : 'unbegun';

export function awaitsApproval({ changes, uninvited }: ExamOverview, { id }: Examinee): boolean {
  const { settings, isApproved } = rulesOf(changes, id);
  return Boolean(settings.needsApproval) && !isApproved && uninvited.includes(id);
}

function submissionOfSitting({ cell }: Examinee, { student, number }: Sitting): Submission | undefined {
  const submissions = cell?.sittings.map(({ submission }) => submission);
  return submissions?.find(({ sitting, label }) => sitting?.number === number && label?.sender === student);
}

/** What the replay gave, before any change by the instructor. */
export const scoreOfSitting = (examinee: Examinee, sitting: Sitting): Score | undefined =>
  submissionOfSitting(examinee, sitting)?.verified?.score;

/** Its replay is over, and has given it no grade. */
export const isLeftUngraded = (examinee: Examinee, sitting: Sitting): boolean =>
  submissionOfSitting(examinee, sitting)?.refused !== undefined;

/** The instructor's grade, if no sitting can replace it. */
export function fixedGradeOf({ cell }: Examinee): Score | undefined {
  const { override, grade } = cell?.best ?? {};
  return override && !override.isMinimum ? grade : undefined;
}

/** Whether a fixed grade keeps a sitting from counting that the instructor couldn't see when they set it. */
export function hasOverruledSitting({ changes }: ExamOverview, examinee: Examinee, now: number): boolean {
  const { id, sittings, cell } = examinee;
  if (!fixedGradeOf(examinee)) return false;

  const changedAt = cell?.best.override?.at ?? 0;
  const isLater = (sitting: Sitting) => (endOf(sitting, now)?.at ?? Infinity) > changedAt;
  return rulesOf(changes, id).granted > sittings.length || sittings.some(isLater);
}

export function sittingNotes(sitting: Sitting, now: number, language: Language): string[] {
  const words = sittingMessages[language];
  const versions = versionsOf(sitting);
  const isLateChosen = versions.some((version) => version.isLate && isSameVersion(version, countedVersion(sitting)));
  const browsers = new Set(sitting.branches.flatMap(({ browser }) => browser ?? []));
  const invitedBrowser = sitting.laterInvitation?.browser;
  const notes = [
    stateOf(sitting, now).hasLateInput && words.late,
    isFinishedLate(sitting) && words.finishedLate,
    (sitting.continuesLateInput || isLateChosen) && words.lateCounted,
    versions.some(({ isSuperseded }) => isSuperseded) && words.forked,
    invitedBrowser !== undefined && invitedBrowser !== sitting.branches[0]?.browser && words.begunElsewhere,
    browsers.size > 1 && words.severalBrowsers(browsers.size),
    sitting.otherNames !== undefined && words.otherNames(sitting.otherNames.join(', ')),
  ];
  return notes.filter((note) => note !== false);
}

/** Why the grade may not be what the student's sittings earned. */
function gradeNotes(cell: Cell | undefined, language: Language): string[] {
  const words = rosterMessages[language];
  const notes = cell?.results.flatMap(
    ({ grade, override, lacksRevision, spansUpgrade, submission: { isUntimed, verified, refused, recorded } }) => [
      grade && isUntimed && words.untimed,
      verified?.isInDoubt && !override && words.isInDoubt,
      lacksRevision && words.lacksRevision,
      spansUpgrade && words.spansUpgrade,
      refused && refusalText(refused, language),
      recorded?.replayed && claimText(recorded, language),
    ],
  );
  const ungraded = cell?.results.flatMap(({ submission }) => ungradedNotes(submission, language));
  return [...new Set([...(notes ?? []), ...(ungraded ?? [])])].filter((note) => typeof note === 'string');
}

export function examineeNotes(
  { changes, held, begunEarlier, sharedBrowsers }: ExamOverview,
  { id, sittings, cell, hasNamesake = false }: Examinee,
  language: Language,
): string[] {
  const words = sittingMessages[language];
  const { extraMinutes, granted, isApproved } = rulesOf(changes, id);
  const heldCount = held.find(({ student }) => student === id)?.count ?? 0;
  const shared = sharedBrowsers.filter(({ student }) => student === id);
  const notes = [
    ...sharedBrowserNotes(shared, language),
    isApproved && words.approved,
    extraMinutes !== rulesOf(changes).extraMinutes && words.extraTime(extraMinutes),
    granted > sittings.length && words.allowed(granted),
    heldCount > 0 && words.held(heldCount),
    begunEarlier.includes(id) && words.begunEarlier,
    hasNamesake && gradebookMessages[language].namesake,
    ...gradeNotes(cell, language),
  ];
  return notes.filter((note) => note !== false);
}

/** A line for each sitting, and for each student who has none. */
export function sittingsCsv(exam: ExamOverview, gradebook: Gradebook, now: number, language: Language): string {
  const words = sittingMessages[language];
  const lines = examineesOf(exam, gradebook).flatMap((examinee) =>
    (examinee.sittings.length > 0 ? examinee.sittings : [undefined]).map((sitting) => {
      const times = [sitting?.startedAt, sitting?.deadline, sitting && endOf(sitting, now)?.at];
      const score = sitting && scoreOfSitting(examinee, sitting);
      const notes = [
        ...(sitting ? sittingNotes(sitting, now, language) : []),
        ...examineeNotes(exam, examinee, language),
      ];
      if (sitting && endOf(sitting, now) && !score && !isLeftUngraded(examinee, sitting)) notes.push(words.ungraded);

      const { override, grade } = examinee.cell?.best ?? {};
      if (override && grade) notes.push(`${words.gradeSet(grade.points, grade.of)}: ${override.reason}`);

      return [
        exam.title[language],
        examinee.name,
        { id: examinee.listedId },
        sitting?.number,
        ...times.map((time) => (time === undefined ? undefined : new Date(time))),
        words.states[phaseOf(sitting, now)],
        score?.points,
        (score ?? grade)?.of,
        grade?.points,
        notes.join('; '),
      ];
    }),
  );
  return csvText([words.sittingColumns, ...lines]);
}
