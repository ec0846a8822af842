/** The lab with steps that follows the lecture on one set of machines. */
export const WHOLE_COURSE = 'whole-course';
