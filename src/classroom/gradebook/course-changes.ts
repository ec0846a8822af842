import { gradedActivitiesOf, type Syllabus } from '../../course/syllabus/model';
import { syllabusForServer } from '../../course/syllabus/student-edition';
import { recover } from '../../kernel/expected-errors';
import { LabError } from '../../lab/format/problem';
import { labRevision } from '../../lab/format/revision';
import { studentEdition } from '../../lab/format/student-edition';
import type { Column } from './columns';
import { COURSE, type Entries, HANDOUT } from './entries';
import type { Cell, Gradebook } from './gradebook';
import { BUILT_IN, DRILL_SET, keepLabs, type LabRevision } from './kept-labs';

/** The graded activities of a course. A lab with a mistake is left out, since no student could open it. */
export function revisionsIn(course: Syllabus | null): LabRevision[] {
  return gradedActivitiesOf(course).flatMap((activity): LabRevision[] => {
    const { id } = activity;
    if (activity.kind === 'drills') return [{ id, revision: DRILL_SET, code: activity.code }];
    const { files } = activity;
    if (!files) return [{ id, revision: BUILT_IN }];
    return recover(LabError, [], () => [{ id, revision: labRevision(files), files: studentEdition(files) }]);
  });
}

/** The entries that change with the course. Classes of earlier releases have not kept the labs of `before`. Throws LabError. */
export function courseChanges(entries: Entries, before: Syllabus | null, after: Syllabus): [string, string][] {
  return [
    ...keepLabs(entries, [...revisionsIn(before), ...revisionsIn(after)]),
    [COURSE, JSON.stringify(after.files)],
    [HANDOUT, JSON.stringify(syllabusForServer(after.files))],
  ];
}

export interface GradeChange {
  readonly key: string;
  readonly name: string;
  readonly cells: readonly { readonly column: Column; readonly before: Cell; readonly after: Cell }[];
  readonly points: readonly [before: number | null, after: number | null];
}

const gradeOf = ({ best: { standing, grade } }: Cell) => `${standing} ${grade?.points} ${grade?.of}`;

/** The students who have another grade or total in `after`. Both gradebooks are made from the same results. */
export function gradeChanges(before: Gradebook, after: Gradebook): GradeChange[] {
  return after.rows.flatMap((row) => {
    const [{ key, name }] = row.student;
    const old = before.rows.find(({ student }) => student.some((person) => person.key === key));
    const cells = after.columns.flatMap((column, at) => {
      const was = old?.cells[before.columns.findIndex(({ id }) => id === column.id)];
      const is = row.cells[at];
      return was && is && gradeOf(was) !== gradeOf(is) ? { column, before: was, after: is } : [];
    });
    const points = [old?.points ?? null, row.points] as const;
    return cells.length > 0 || points[0] !== points[1] ? { key, name, cells, points } : [];
  });
}
