import { courseWithLab, storeCourse } from '../gradebook/course';
import type { CreatedExam } from './NewExam';

/** Adds an exam at the end of the course. Throws LabError. */
export const addExam = ({ id, files, settings }: CreatedExam): void => storeCourse(courseWithLab(id, files), settings);
