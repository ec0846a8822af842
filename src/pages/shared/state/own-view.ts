import type { PublicView } from '../../../engine/view';
import { useSession } from './session';

/** The engine sends one view, which is a copy's during a replay. This is the last one of the user's cluster as it is now. */
let present = useSession.getState().view;

const isPresent = ({ playback, past }: PublicView) => playback === null && past === null;

useSession.subscribe(({ view }) => {
  if (isPresent(view)) present = view;
});

export const presentView = (view: PublicView): PublicView => (isPresent(view) ? view : present);

/** For what stands outside the topology's frame, and so must not tell of a replay. A debugged copy takes keys and faults itself. */
export function useOwnView<Part>(select: (view: PublicView) => Part): Part {
  return useSession(({ view }) => select(view.playback && !view.playback.isDebugging ? present : view));
}
