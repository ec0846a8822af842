import { activityStore } from '../../../shared/state/activity';

/** The tile of the latest test that the student has pressed. */
export const useChosenTile = activityStore<{ readonly id: string | null }>(() => ({ id: null }));
