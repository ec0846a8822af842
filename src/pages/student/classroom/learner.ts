import { prepareWorld } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { forgetLastLearner } from '../lab/last-learner';
import { askClass } from './ask';

/** Gives the open lab to a named learner, whose work it is from now on. */
export const nameLearner = (name: string, previous?: string): Promise<void> =>
  prepareWorld(async () => {
    if (await askClass('learner', name, previous)) forgetLastLearner(useSession.getState().view.labId);
  }, 'stored');
