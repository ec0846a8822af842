import type { LabView } from '../../../engine/view';

/** Unlike an exam, it has a hint, and its grading can be undone. */
export const isSingleTask = ({ hasTasks, deadline, sitting }: LabView): boolean =>
  hasTasks === true && deadline === undefined && !sitting;
