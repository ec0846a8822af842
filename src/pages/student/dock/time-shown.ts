import { create } from 'zustand';
import { onActivityEnd } from '../../shared/state/activity';
import { useSession } from '../../shared/state/session';

/** A switch that goes off with the activity. A request on the way into an activity is meant for that one, and lasts. */
function activitySwitch() {
  const useIsOn = create<boolean>()(() => false);

  let isAskedOnEntry = false;
  useIsOn.subscribe((isOn) => {
    isAskedOnEntry = isOn && useSession.getState().entering;
  });
  useSession.subscribe(({ entering }) => {
    if (!entering) isAskedOnEntry = false;
  });
  onActivityEnd(() => useIsOn.setState(isAskedOnEntry));

  return useIsOn;
}

/** The strip of time appears with an activity's first fault, or on request. */
export const useIsTimeShown = activitySwitch();

/** The timeline opens only on request. */
export const useIsTimelineOpen = activitySwitch();

export const showTime = (): void => useIsTimeShown.setState(true);

export function showTimeline(): void {
  showTime();
  useIsTimelineOpen.setState(true);
}
