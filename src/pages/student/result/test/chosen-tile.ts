import { activityStore } from '../../../shared/state/activity';

/** The pane that reports on the latest test. */
export const FINDINGS = 'findings';

/** The tile of the latest test that the student has pressed. */
export const useChosenTile = activityStore<{ readonly id: string | null }>(() => ({ id: null }));
