import type { Summary, Syllabus } from '../../course/syllabus/model';
import type { Score } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import { classResults } from '../grades/class-results';
import { heldResultsIn } from '../grades/held';
import { type Override, overridesIn, overridesOf } from '../grades/overrides';
import { summariesIn } from '../grades/sitting-results';
import { csvText } from '../roster/csv';
import { rosterMessages } from '../roster/messages';
import { newestFirst, notesOf, type Row, sittingText, standingNames } from '../roster/roster';
import { isChecked, type Submission } from '../roster/submissions';
import { type Column, columnsOf } from './columns';
import { commentKey, type Entries, membersIn } from './entries';
import { gradebookMessages } from './messages';
import { type SharedBrowser, sharedBrowserNotes, sharedBrowsersOf } from './shared-browsers';
import { nameKey, type Student } from './students';

/** One student's results for one lab. The best counts, so that practising again costs nothing. */
export interface Cell {
  readonly best: Row;
  readonly latest: Row;
  /** The best grade so far, while `best` is a result without a grade that may exceed it. */
  readonly earned?: Score;
  /** Newest first. */
  readonly results: readonly Row[];
  /** Those of them that are sittings on the class server, oldest first. */
  readonly sittings: readonly Row[];
}

/** Why results may be missing. `unread`: some are known to be on their way. `offline`: the class server can't be asked. */
export type Gap = 'unread' | 'offline';

export interface GradebookRow {
  readonly student: Student;
  readonly cells: readonly (Cell | undefined)[];
  /** These two leave out the columns that are outside the course. They are null until each counted cell is graded. */
  readonly completed: number | null;
  readonly points: number | null;
  readonly comment: string;
  /** Every change of this student's grades, oldest first. */
  readonly overrides: readonly Override[];
  /** The exams for which this student has sent a result without a sitting, as far as they are known. */
  readonly heldExams: readonly Column[];
  /** Only for those who have sat an exam. */
  readonly sharedBrowsers: readonly SharedBrowser[];
  readonly flags: readonly ('absent' | 'nothing' | 'held' | 'unlisted' | 'namesake' | Gap)[];
}

export interface Gradebook {
  readonly columns: readonly Column[];
  readonly rows: readonly GradebookRow[];
}

interface GradebookOptions {
  readonly gap?: Gap;
  /** With a course, these labs get no column. The caller supplies it, because it needs the libraries of tasks and drills. */
  readonly isPracticeLab?: (id: string) => boolean;
}

/** Students by activities. `labs` are those that can be graded besides the course's, and those with steps. */
export function gradebookOf(
  graded: readonly Submission[],
  entries: Entries,
  course: Syllabus | null,
  labs: readonly Summary[],
  { gap, isPracticeLab }: GradebookOptions = {},
): Gradebook {
  const { submissions, students, rowsOf } = classResults(graded, entries);
  const byLab = Map.groupBy(
    submissions.filter(({ label }) => label),
    ({ label }) => label?.lab ?? '',
  );
  const columns = columnsOf([...byLab.keys()], course, labs).filter(
    ({ id, isUnknown }) => !(course && isUnknown && isPracticeLab?.(id)),
  );
  const overrides = overridesIn(entries);
  const summed = columns.filter(({ isOutside }) => !isOutside);
  // Once its exam is no longer summed, a held result is missing from no total.
  const allHeld = heldResultsIn(entries).filter(({ lab }) => !lab || summed.some(({ id }) => id === lab));
  const compared = new Map([...byLab].flatMap(([lab, own]) => rowsOf(lab, own)).map((row) => [row.submission, row]));
  const names = Map.groupBy(students, ([{ name }]) => nameKey(name));
  const hasRoster = students.some(([{ listed }]) => listed);
  const shared = sharedBrowsersInExams(entries);
  const rows = students.map((student): GradebookRow => {
    const [{ name, listed }] = student;
    const own = student.flatMap((person) => person.submissions.flatMap((each) => compared.get(each) ?? []));
    const cells = columns.map(({ id }) => cellOf(own.filter(({ submission }) => submission.label?.lab === id)));
    const counted = cells.filter((_, at) => !columns[at]?.isOutside);
    const scores = counted.flatMap((cell) => cell?.best.grade ?? []);
    const isGraded =
      gap !== 'unread' && counted.every((cell) => !cell || isSettled(cell) || columns[cells.indexOf(cell)]?.isUnknown);
    const hasNamesake = names.get(nameKey(name))?.length !== 1;
    const held = allHeld.filter(({ sender }) => student.some((person) => person.sender === sender));
    const flags: GradebookRow['flags'][number][] = gap ? [gap] : [];
    if (held.length > 0) flags.push('held');
    else if (own.length === 0 && gap !== 'unread')
      flags.push(listed && student.length === 1 && !hasNamesake ? 'absent' : 'nothing');
    if (hasNamesake) flags.push('namesake');
    else if (hasRoster && !listed) flags.push('unlisted');
    return {
      student,
      cells,
      completed: isGraded ? scores.filter(({ passed }) => passed).length : null,
      points: isGraded ? Math.round(scores.reduce((sum, { points }) => sum + points, 0) * 100) / 100 : null,
      comment: student.flatMap(({ key }) => entries.get(commentKey(key)) || []).join(' '),
      overrides: overridesOf(student, overrides),
      heldExams: summed.filter(({ id }) => held.some(({ lab }) => lab === id)),
      sharedBrowsers: shared.filter((each) => student.some(({ sender }) => sender === each.student)),
      flags,
    };
  });
  return { columns, rows };
}

function sharedBrowsersInExams(entries: Entries): SharedBrowser[] {
  const examinees = new Map(summariesIn(entries).map(({ student, name }) => [student, name]));
  const people = new Map([...examinees, ...membersIn(entries).map(({ sender, name }) => [sender, name] as const)]);
  return sharedBrowsersOf(people, (key) => entries.get(key)).filter(({ student }) => examinees.has(student));
}

function cellOf(rows: readonly Row[]): Cell | undefined {
  const sorted = rows.toSorted((a, b) => newestFirst(a.submission, b.submission));
  const [latest] = sorted;
  if (!latest) return undefined;

  const best = sorted.find(({ grade }) => grade) ?? latest;
  const pending = sorted.find(({ submission }) => !isChecked(submission));
  const cell = {
    best,
    latest,
    results: sorted,
    sittings: sorted.filter(({ submission }) => submission.sitting).reverse(),
  };
  if (!pending || (best.grade && !best.isProvisional)) return cell;
  return { ...cell, best: pending, earned: best.grade };
}

/** Nothing that is still to be graded can change it. */
export const isSettled = ({ best }: Cell): boolean => (best.grade ? !best.isProvisional : isChecked(best.submission));

export function cellNotes({ best, latest, earned, sittings }: Cell, column: Column, language: Language): string {
  const words = gradebookMessages[language];
  const { verified, refused } = latest.submission;
  const listed = sittings.every((row) => row === best) ? [] : sittings;
  const notes = [
    column.isUnknown ? words.unknownLab : column.isOutside && words.notCounted,
    !column.isUnknown && best.standing === 'waiting' && words.ungraded,
    // The gradebook has its own rules for namesakes, earlier results and sittings.
    notesOf(
      { ...best, submission: { ...best.submission, sitting: undefined }, superseded: false, hasNamesake: false },
      language,
    ),
    ...listed.map(({ submission }) => sittingText(submission, language)),
    earned && words.atLeast(earned.points, earned.of),
    latest !== best && !best.override && ((verified && !earned && words.best) || (refused && words.alsoRefused)),
  ];
  return notes.filter(Boolean).join(' ');
}

export function studentNotes(row: GradebookRow, language: Language): string[] {
  const { flags, heldExams, sharedBrowsers, student } = row;
  const words = gradebookMessages[language];
  const senders = student.filter(({ sender }) => sender).length;
  const formerNames = student[0].listed?.formerNames;
  const onHeld = heldExams.map(({ title }) => words.heldFor(title[language]));

  return [
    ...flags.flatMap((flag) => (flag === 'held' && onHeld.length > 0 ? onHeld : words[flag])),
    ...(senders > 1 ? [words.merged(senders)] : []),
    ...(formerNames ? [words.formerly(formerNames.join(', '))] : []),
    ...sharedBrowserNotes(sharedBrowsers, language),
  ];
}

/** The notes on a student and on each of their results. */
export function allNotes(row: GradebookRow, columns: readonly Column[], language: Language): string[] {
  const onCells = columns.flatMap((column, at) => {
    const cell = row.cells[at];
    const notes = cell && cellNotes(cell, column, language);
    return notes ? `${column.title[language]}: ${notes}` : [];
  });
  return [...studentNotes(row, language), ...onCells];
}

/** The maximum is given for each student, since each has their own drill of a set. */
export function gradebookCsv({ columns, rows }: Gradebook, language: Language): string {
  const words = gradebookMessages[language];
  const { name, points, of, standing, notes } = rosterMessages[language].columns;
  const titles = columns.map(({ title }) => title[language]);
  const headings = titles.flatMap((title, at) => {
    const unique = titles.indexOf(title) === titles.lastIndexOf(title) ? title : `${title} (${columns[at]?.id})`;
    return [points, of, standing].map((part) => `${unique}: ${part}`);
  });
  return csvText([
    [name, words.id, words.email, words.completed, words.total, ...headings, notes, words.comment],
    ...rows.map((row) => {
      const [{ name, listed }] = row.student;
      const cells = row.cells.flatMap((cell) => {
        const score = cell?.best.grade;
        return [
          score?.points,
          score?.of,
          cell && standingNames(language, cell.sittings.length > 0)[cell.best.standing],
        ];
      });
      return [
        name,
        { id: listed?.id },
        listed?.email,
        row.completed ?? '',
        row.points ?? '',
        ...cells,
        allNotes(row, columns, language).join('; '),
        row.comment,
      ];
    }),
  ]);
}
