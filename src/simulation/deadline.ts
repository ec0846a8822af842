import { schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import type { World } from '../world/world';

declare module '../kernel/events' {
  interface EventMap {
    'lab.deadline': null;
  }
}

/**
 * Stores the world at a lab's deadline, for grading. The event is rescheduled at most a minute ahead: otherwise one
 * step of the paused clock in an idle world would jump straight to the deadline.
 */
export function approachDeadline(world: World): void {
  const { lab } = world;
  if (lab?.deadline === undefined) return;
  const left = lab.deadline - world.now;
  if (left > 0) schedule(world, Math.min(left, 60_000), 'lab.deadline', null, { key: 'lab.deadline' });
  else finishWork(world);
}

/** Stores a draft world as the one to grade. Later work changes no grade. */
export function finishWork(world: World): void {
  if (world.lab) world.lab.handedIn ??= { ...plain(world), cause: null };
}
