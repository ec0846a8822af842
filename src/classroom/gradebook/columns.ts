import { activitiesOf, gradedIn, type Summary, type Syllabus } from '../../course/syllabus/model';
import { isSecretExam } from '../../course/syllabus/secret-exam';
import { ownerOf } from '../../lab/steps/outline';
import { asTranslated } from '../../text/translated';

export interface Column extends Summary {
  /** Counted from 1. Absent for a lab outside the course. */
  readonly day?: number;
  /** Its results can't be graded, because nobody has given us the lab. */
  readonly isUnknown?: boolean;
  /** There is a course, and the totals leave this lab out. */
  readonly isOutside?: boolean;
}

/** *New exam* makes such a course for a class that has none. It says nothing about which other labs count. */
function hasOnlyNewExams(course: Syllabus): boolean {
  const activities = activitiesOf(course);
  return activities.length > 0 && activities.every((each) => each.kind === 'lab' && isSecretExam(each.files ?? {}));
}

/** The course's activities, and then the other labs that have results. A lab with steps has a column for each exercise. */
export function columnsOf(handedIn: readonly string[], course: Syllabus | null, labs: readonly Summary[]): Column[] {
  const planned = (course?.days ?? []).flatMap(({ activities }, day) =>
    activities.flatMap(gradedIn).map(({ id, title }) => ({ id, title, day: day + 1 })),
  );
  const isOutside = course !== null && !hasOnlyNewExams(course);

  const others = handedIn.toSorted().flatMap((id): Column[] => {
    const own = labs.find((lab) => lab.id === id);
    const exercises = own?.exercises ?? labs.find((lab) => lab.id === ownerOf(id))?.exercises;
    if (!exercises) return [{ id, title: own?.title ?? asTranslated(id), isUnknown: !own, isOutside }];
    // No page makes a result of slides, but anybody can write one.
    if (!exercises.some((exercise) => exercise.id === id)) return [];

    return exercises
      .filter((exercise) => !isOutside || handedIn.includes(exercise.id))
      .map((exercise) => ({ ...exercise, isUnknown: false, isOutside }));
  });

  return [...planned, ...others].filter(({ id }, at, all) => at === all.findIndex((first) => first.id === id));
}
