import { lazy, Suspense } from 'react';
import { useSession } from '../../shared/state/session';

const PlaybackBanner = lazy(() => import('../finale/PlaybackBanner'));

/** Above the topology while it shows an exam trial, a stress scenario or a lecture. */
export function PlaybackBar() {
  const playback = useSession((session) => session.view.playback);
  return <Suspense>{playback && <PlaybackBanner playback={playback} />}</Suspense>;
}
