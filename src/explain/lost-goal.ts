/** A goal that had to hold at every moment, and hasn't. No repair of another goal is worth making before the undo. */
import type { Goal, Lab } from '../lab/format/model';
import { breachOf } from '../lab/grading/invariants';
import type { World } from '../world/world';

export const lostGoalOf = ({ goals }: Lab, world: World): Goal | undefined =>
  goals.find(
    ({ level, hidden, checks }) =>
      level === 'required' &&
      !hidden &&
      checks.some(({ invariant }) => invariant !== undefined && breachOf(invariant, world) !== null),
  );
