import { keptBehaviours } from '../../simulation/migration/kept-behaviours';
import type { EngineContext } from '../context';
import type { Branch } from '../replay/input-log';
import type { EarlierView } from '../view';

/** Undo, a fork and a reload all lead back to the same beginning. */
function workIdOf({ origin }: Branch): string {
  if ('from' in origin) return workIdOf(origin.from.branch);
  if ('world' in origin) return `${origin.world.name} ${origin.world.now} ${origin.world.sequence}`;

  return `${origin.start.lab ?? origin.start.world} ${origin.start.seed}`;
}

export function earlierViewOf({ world, timeline, policy }: EngineContext): EarlierView | null {
  const kept = keptBehaviours(world);
  // In an exam it would cost time, and the student can do nothing about it.
  if (kept.length === 0 || policy.kind === 'exam') return null;

  return { work: workIdOf(timeline.log.branch), behaviours: kept.map(({ text }) => text) };
}
