import { type CourseEdition, FIRST_EDITION } from './editions';

const WHOLE_COURSES: Record<CourseEdition, string> = { 2023: 'whole-course', 2025: 'whole-course-2025' };

/** The lab with steps that follows an edition of the lecture on one set of machines. */
export const wholeCourseOf = (edition = FIRST_EDITION): string => WHOLE_COURSES[edition];

export const isOtherEditionsCourse = (lab: string, edition?: CourseEdition): boolean =>
  lab !== wholeCourseOf(edition) && Object.values(WHOLE_COURSES).includes(lab);
