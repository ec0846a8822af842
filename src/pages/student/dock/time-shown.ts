import { activityStore } from '../../shared/state/activity';

/** Whether the time controls and the timeline are shown. They appear with an activity's first fault, or on request. */
export const useIsTimeShown = activityStore<boolean>(() => false);

export const showTime = (): void => useIsTimeShown.setState(true);
