import { recover } from '../../kernel/expected-errors';
import type { World } from '../../world/world';
import type { Goal, Lab, Trial } from '../format/model';
import { LabError } from '../format/problem';
import { type Misconception, misconceptionsOf } from './read';

/** The misconceptions that explain why a world fails a goal or trial, in order. A faulty file is reported only by the proof. */
export const misconceptionsIn = (lab: Lab, world: World, { id }: Pick<Goal | Trial, 'id'>): Misconception[] =>
  recover(LabError, [], () => misconceptionsOf(lab)).filter(
    ({ explains, isIn }) => explains.includes(id) && isIn(world),
  );
