import { isBuild } from '../../../authoring/scenario/edit';
import { useMessages } from '../../messages';
import { useDraft } from '../drafts/draft';
import { buildMessages } from './build-messages';
import { scenarioMessages } from './messages';
import { isBefore } from './steps';

/** The steps speak of building for an exercise, and once the author has skipped *Break it*. */
export function useStepMessages() {
  const isBuilding = useDraft(({ steps }) => !steps || (isBefore('damage', steps.reached) && isBuild(steps.scenario)));

  return useMessages(isBuilding ? buildMessages : scenarioMessages);
}
