import { create } from 'zustand';
import { useSession } from './session';

/**
 * An activity is the lab, drill or cluster that the engine runs. Whatever the workspace shows about it ends with it: the side
 * panels are remounted, and state that is kept outside them is declared here.
 */

export function onActivityEnd(reset: () => void): void {
  useSession.subscribe(({ activity }, before) => {
    if (activity !== before.activity && before.activity !== null) reset();
  });
}

/** A store that returns to its initial state when the activity ends. */
export function activityStore<State>(initial: () => State) {
  const store = create<State>()(initial);
  onActivityEnd(() => store.setState(initial(), true));
  return store;
}

/** A React key for components that start afresh with each activity. Unlike the activity's id, it is known at once. */
export const useActivitiesEnded = create<number>()(() => 0);

let hasEnded = false;
onActivityEnd(() => {
  hasEnded = true;
});
// Only once the view of the new activity is shown, or they would begin with the old one.
useSession.subscribe(({ entering, view }, before) => {
  if (!hasEnded || entering || view === before.view) return;
  hasEnded = false;
  useActivitiesEnded.setState((count) => count + 1);
});
