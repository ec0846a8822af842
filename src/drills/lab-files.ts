/** The file of a drill's lab from which the debrief is made. With it, a lab needs no library, and may have an instructor's causes. */
export const ANSWER_KEY = 'drill.json';
/** The file that makes a lab a set of drills, or of exam papers. */
export const SET_FILE = 'drill-set.json';
/** The file of a task's or a drawn exam's lab from which its review is made. */
export const TASK_KEY = 'tasks.json';

/** Whether the student's browser gets or works out the answers, even from a student edition. */
export const bringsItsAnswers = (files: object): boolean =>
  [ANSWER_KEY, SET_FILE, TASK_KEY].some((key) => Object.hasOwn(files, key));

/** The `format` of a drawn lab. It decides no grade, but is part of the revision that stored work names. */
export const DRAWN_FORMAT = 14;
