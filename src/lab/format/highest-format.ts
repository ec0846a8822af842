/** The highest `format` and `grading` that any release has written. */
export const LAB_FORMAT = 14;
