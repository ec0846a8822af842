import { sessionActions, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';

export type StageLevel = 'overview' | 'details';

export const useStageLevel = (): StageLevel => useSettings(({ hasDetails }) => (hasDetails ? 'details' : 'overview'));

export function toggleDetails(): void {
  const { hasDetails, set } = useSettings.getState();
  set({ hasDetails: !hasDetails });

  // The legend explains only the detailed drawing.
  if (useSession.getState().selection?.kind === 'legend') sessionActions.select(null);
}
