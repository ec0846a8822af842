import type { ReactNode } from 'react';
import { useVisibleView } from '../use-visible-view';
import { StageClock } from './StageClock';

/** Drives a drawing by the running lab's clock. */
export function LiveClock({ children }: { children: ReactNode }) {
  const now = useVisibleView(({ view }) => view.clock.now);
  // A replay and the past have their own pace, which only the engine knows.
  const rate = useVisibleView(({ view }) => (view.past || view.playback ? 0 : view.clock.speed));
  const isWaiting = useVisibleView(({ view }) => view.mechanism.waits.length > 0);
  return (
    <StageClock now={now} rate={rate} isIdle={!isWaiting}>
      {children}
    </StageClock>
  );
}
