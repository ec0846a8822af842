import { useEffect, useRef, useState } from 'react';
import { courseChanges, gradeChanges, revisionsIn } from '../../../classroom/gradebook/course-changes';
import { membersIn } from '../../../classroom/gradebook/entries';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import { currentLab, isRegraded } from '../../../classroom/gradebook/kept-labs';
import type { Submission } from '../../../classroom/roster/submissions';
import { activitiesOf, type Summary, type Syllabus } from '../../../course/syllabus/model';
import { LabError } from '../../../lab/format/problem';
import { hasSameStart } from '../../../lab/format/revision';
import { Checker } from '../checkers';
import { showFailure, useClass } from '../state';
import { storedCourse } from './course';
import { useGradebook } from './current-gradebook';
import { entriesIn } from './entry-store';
import { currentRows, currentSubmission } from './grading';
import { OPEN_SECONDS } from './lab-reading';
import { revisionOf, tableFor } from './revisions';
import { allRows, storedLab, storedLabs } from './tables';

export interface LabChange extends Summary {
  readonly kind: 'goals' | 'regraded' | 'start' | 'removed';
}

/** What a new course does to labs that have results, or that the students of a live class may be working on. */
export function labChanges(next: Syllabus): LabChange[] {
  const [course, entries] = [storedCourse(), entriesIn()];
  const [before, after] = [revisionsIn(course), revisionsIn(next)];
  const hasResults = (id: string) => allRows().some(({ table }) => table === id);
  const activities = [...(course ? activitiesOf(course) : []), ...activitiesOf(next)];
  const graded = new Map(activities.filter(({ kind }) => kind !== 'chapter').map(({ id, title }) => [id, title]));

  return [...graded].flatMap(([id, title]): LabChange[] => {
    const table = storedLab(id);
    const was = before.find((lab) => lab.id === id) ?? (table && revisionOf(table.lab));
    const is = after.find((lab) => lab.id === id);
    if (!is) return hasResults(id) ? [{ id, title, kind: 'removed' }] : [];
    if (!was || was.revision === is.revision || is.code !== undefined) return [];
    if (!hasResults(id) && membersIn(entries).length === 0) return [];
    // Work in a built-in lab doesn't move to the instructor's copy of it, or back.
    if (!was.files || !is.files || !hasSameStart(was.files, is.files)) return [{ id, title, kind: 'start' }];
    return [{ id, title, kind: isRegraded(entries, id) ? 'regraded' : 'goals' }];
  });
}

/** Grades the results of the changed labs as `next` would, and compares the gradebooks. It stores nothing. */
export function useGradeChanges(next: Syllabus, changes: readonly LabChange[]) {
  const { gradebook, known, waiting } = useGradebook();
  const [regraded, setRegraded] = useState<ReadonlyMap<string, Submission>>(new Map());
  const [checker] = useState(() => new Checker());
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  useEffect(() => () => checker.end(), [checker]);

  const tables = storedLabs();
  const isChanged = ({ label }: Submission) => changes.some(({ id, kind }) => kind !== 'removed' && id === label?.lab);
  const submissions = currentRows(tables).map((row) => currentSubmission(row, tables));
  const due = submissions.filter((each) => isChanged(each) && !regraded.has(each.text));
  const [text, lab] = [due[0]?.text, due[0]?.label?.lab];
  useEffect(() => {
    if (text === undefined || lab === undefined) return;
    let isWanted = true;
    // The worker takes one request at a time.
    queue.current = queue.current
      .then(async () => {
        const graded = isWanted && (await gradeUnder(next, lab, text, checker));
        if (graded && isWanted) setRegraded((before) => new Map(before).set(text, graded));
      })
      .catch((error) => isWanted && showFailure(error));
    return () => {
      isWanted = false;
    };
  }, [next, lab, text, checker]);

  const left = due.length + waiting;
  if (left > 0) return { left, students: [] };
  const after = submissions.map((each) => ({ ...(regraded.get(each.text) ?? each), source: each.source }));
  return { left, students: gradeChanges(gradebook, gradebookOf(after, entriesIn(), next, known)) };
}

/** Rejects with LabError or RefusalError. */
async function gradeUnder(next: Syllabus, id: string, text: string, checker: Checker): Promise<Submission> {
  const entries = new Map([...entriesIn(), ...courseChanges(entriesIn(), storedCourse(), next)]);
  const { lab, problems } = await checker.ask(OPEN_SECONDS, 'open', (await currentLab(entries, next, id)) ?? id);
  if (!lab) throw new LabError(problems);
  const table = tableFor(lab, storedLab(id) ?? useClass.getState(), entries);
  return checker.grade({ source: '', text }, table, entries);
}
