import type { Pause } from '../../kernel/runtime';
import type { WallClock } from './wall-clock';

/** How long background work may run before pending messages are handled. */
const SLICE_MS = 5;

/** Cuts background work into slices that are too short to delay an echo, and awaits `between` after each. */
export function inSlices(wallClock: WallClock, between = () => wallClock.yieldToEventLoop()): Pause {
  let sliceEnd = 0;
  const next = async () => {
    await between();
    sliceEnd = wallClock.now() + SLICE_MS;
  };
  return () => (wallClock.now() < sliceEnd ? null : next());
}
