import { useEffect, useRef, useState } from 'react';
import { courseChanges, gradeChanges, revisionsIn } from '../../../classroom/gradebook/course-changes';
import { membersIn } from '../../../classroom/gradebook/entries';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import { currentLab, regradeEntry } from '../../../classroom/gradebook/kept-labs';
import { basisFor } from '../../../classroom/grades/basis';
import { newestFirst } from '../../../classroom/roster/roster';
import { type Submission, unchecked } from '../../../classroom/roster/submissions';
import { gradedActivitiesOf, type Summary, type Syllabus } from '../../../course/syllabus/model';
import { LabError } from '../../../lab/format/problem';
import { hasSameStart } from '../../../lab/format/revision';
import { isFullMarks } from '../../../lab/grading/grade';
import { Checker } from '../checkers';
import { showFailure, useClass } from '../state';
import { storedCourse } from './course';
import { useGradebook } from './current-gradebook';
import { entriesIn } from './entry-store';
import { gradeInBackground } from './grading';
import { OPEN_SECONDS } from './lab-reading';
import { gradeRecords } from './recorded-grades';
import { revisionOf, tableFor } from './revisions';
import { allRows, currentSubmission, isOutdated, storedLab, storedLabs } from './tables';

export interface LabChange extends Summary {
  readonly kind: 'goals' | 'regraded' | 'start' | 'added' | 'removed';
}

/** What a new course does to labs that have results, or that the students of a live class may be working on. */
export function labChanges(next: Syllabus): LabChange[] {
  const [course, entries] = [storedCourse(), entriesIn()];
  const [before, after] = [revisionsIn(course), revisionsIn(next)];
  const hasResults = (id: string) => allRows().some(({ table }) => table === id);
  const graded = new Map([course, next].flatMap(gradedActivitiesOf).map(({ id, title }) => [id, title]));

  return [...graded].flatMap(([id, title]): LabChange[] => {
    const table = storedLab(id);
    const was = before.find((lab) => lab.id === id) ?? (table && revisionOf(table.lab));
    const is = after.find((lab) => lab.id === id);
    if (!is) return hasResults(id) ? [{ id, title, kind: 'removed' }] : [];
    if (hasResults(id) && !before.some((lab) => lab.id === id) && course) return [{ id, title, kind: 'added' }];
    if (!was || was.revision === is.revision || is.code !== undefined) return [];
    if (!hasResults(id) && membersIn(entries).length === 0) return [];
    // Work in a built-in lab doesn't move to the instructor's copy of it, or back.
    if (!was.files || !is.files || !hasSameStart(was.files, is.files)) return [{ id, title, kind: 'start' }];
    return [{ id, title, kind: 'goals' }];
  });
}

const ownerOf = ({ label, text }: Submission) => `${label?.lab} ${label?.name} ${label?.sender ?? text}`;

/** Grades the results of the changed labs as `next` would, and compares the gradebooks. It stores nothing. */
export function useGradeChanges(next: Syllabus | null, changes: readonly LabChange[]) {
  const { gradebook, known, waiting } = useGradebook();
  const [regraded, setRegraded] = useState<ReadonlyMap<string, Submission>>(new Map());
  const [checker] = useState(() => new Checker());
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  useEffect(() => () => checker.end(), [checker]);
  useEffect(gradeInBackground, []);

  const tables = storedLabs();
  const isChanged = ({ label }: Submission) => changes.some(({ id, kind }) => kind !== 'removed' && id === label?.lab);
  // Other goals may rank an outdated result highest.
  const rows = allRows().filter((row) => isChanged(row.submission) || !isOutdated(row, storedLab(row.table)));
  const submissions = rows.map((row) => currentSubmission(row, tables));
  const perfect = [...regraded.values()].filter(({ verified }) => verified && isFullMarks(verified.score)).map(ownerOf);
  const due = submissions
    .filter((each) => isChanged(each) && !regraded.has(each.text) && !perfect.includes(ownerOf(each)))
    .sort(newestFirst);
  const isRegrade = changes.some(({ kind }) => kind === 'regraded');
  const [text, lab] = [due[0]?.text, due[0]?.label?.lab];
  useEffect(() => {
    if (text === undefined || lab === undefined) return;
    let isWanted = true;
    // The worker takes one request at a time.
    queue.current = queue.current
      .then(async () => {
        const graded = isWanted && (await gradeUnder(next, isRegrade, lab, text, checker));
        if (graded && isWanted) setRegraded((before) => new Map(before).set(text, graded));
      })
      .catch((error) => isWanted && showFailure(error));
    return () => {
      isWanted = false;
    };
  }, [next, isRegrade, lab, text, checker]);

  const left = due.length + waiting;
  if (left > 0) return { left, students: [] };
  const after = submissions.map((each) =>
    isChanged(each) ? { ...(regraded.get(each.text) ?? unchecked(each)), source: each.source } : each,
  );
  const regrades = changes.filter(({ kind }) => kind === 'regraded').map(({ id }) => regradeEntry(id, true));
  return {
    left,
    students: gradeChanges(gradebook, gradebookOf(after, new Map([...entriesIn(), ...regrades]), next, known)),
  };
}

/** Rejects with LabError or RefusalError. */
async function gradeUnder(
  next: Syllabus | null,
  isRegrade: boolean,
  id: string,
  text: string,
  checker: Checker,
): Promise<Submission> {
  const changes = next && !isRegrade ? courseChanges(entriesIn(), storedCourse(), next) : [regradeEntry(id, true)];
  const entries = new Map([...entriesIn(), ...changes]);
  const { lab, problems } = await checker.ask(OPEN_SECONDS, 'open', (await currentLab(entries, next, id)) ?? id);
  if (!lab) throw new LabError(problems);
  const table = tableFor(lab, storedLab(id) ?? useClass.getState(), entries);
  const replayed = await checker.grade({ source: '', text }, table, entries);
  return gradeRecords().applyTo(replayed, basisFor(entries, lab, table.regrade));
}
