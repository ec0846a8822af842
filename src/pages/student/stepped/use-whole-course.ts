import { wholeCourseOf } from '../../../course/whole-course';
import { useProgress } from '../course/progress';

/** The link to the whole course, in the edition that the user has chosen. */
export const useWholeCourseLink = (): string => `#lab=${wholeCourseOf(useProgress(({ edition }) => edition))}`;
