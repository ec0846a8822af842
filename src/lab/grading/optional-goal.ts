import type { Goal, Lab } from '../format/model';

/** With a pass mark, a goal that isn't required still counts towards passing. */
export const isOptional = ({ passMark }: Lab, goal: Goal | undefined): boolean =>
  goal?.level === 'extended' && !passMark;
