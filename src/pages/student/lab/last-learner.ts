import { forgetScreens } from '../../shared/terminals/pool';
import { forgetPlaces } from './steps/place';

/** Called during the entry that gives a lab to another learner, who must not see the last one's commands and answers. */
export function forgetLastLearner(lab: string | null): void {
  forgetScreens();
  forgetPlaces((id) => id === lab);
}
