import { type ReactNode, useState } from 'react';
import { useSession } from '../../../shared/state/session';
import { StageClock } from './StageClock';

/** Drives a drawing by the running lab's clock. An idle cluster moves smoothly only while the user points at it. */
export function LiveClock({ children }: { children: ReactNode }) {
  const now = useSession(({ view }) => view.clock.now);
  // A replay and the past have their own pace, which only the engine knows.
  const rate = useSession(({ view }) => (view.past || view.playback ? 0 : view.clock.speed));
  const isWaiting = useSession(({ view }) => view.mechanism.waits.length > 0);
  const [isWatched, setWatched] = useState(false);
  return (
    <div className="stage-clock" onPointerEnter={() => setWatched(true)} onPointerLeave={() => setWatched(false)}>
      <StageClock now={now} rate={rate} isIdle={!isWaiting && !isWatched}>
        {children}
      </StageClock>
    </div>
  );
}
