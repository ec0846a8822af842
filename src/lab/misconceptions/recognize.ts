import { recover } from '../../kernel/expected-errors';
import type { World } from '../../world/world';
import type { Goal, Lab, Trial } from '../format/model';
import { LabError } from '../format/problem';
import { type Misconception, misconceptionsOf } from './read';

/** The first misconception that explains why a world fails a goal or trial. A faulty file is reported only by the proof. */
export const misconceptionIn = (lab: Lab, world: World, { id }: Pick<Goal | Trial, 'id'>): Misconception | undefined =>
  recover(LabError, [], () => misconceptionsOf(lab)).find(({ explains, isIn }) => explains.includes(id) && isIn(world));
