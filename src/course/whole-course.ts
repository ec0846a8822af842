import { COURSE_EDITIONS, type CourseEdition, FIRST_EDITION } from './editions';

const WHOLE_COURSES: Record<CourseEdition, string> = { 2023: 'whole-course', 2025: 'whole-course-2025' };

/** The lab with steps that follows an edition of the lecture on one set of machines. */
export const wholeCourseOf = (edition = FIRST_EDITION): string => WHOLE_COURSES[edition];

export const isOtherEditionsCourse = (lab: string, edition?: CourseEdition): boolean =>
  lab !== wholeCourseOf(edition) && Object.values(WHOLE_COURSES).includes(lab);

/** Nothing for any other lab, such as an instructor's own lab with steps. */
export const editionOfCourse = (lab: string): CourseEdition | undefined =>
  COURSE_EDITIONS.find((edition) => WHOLE_COURSES[edition] === lab);
