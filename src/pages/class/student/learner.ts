import { clearScreens } from '../../shared/terminals/clear-screens';
import { askClass } from './ask';

/** Gives the open lab to a named learner, whose work it is from now on. */
export async function nameLearner(name: string, previous?: string): Promise<void> {
  if (await askClass('learner', name, previous)) clearScreens();
}
