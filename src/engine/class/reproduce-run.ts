import { LockedError } from '../../kernel/locks';
import type { World } from '../../world/world';
import { downloads } from '../downloads/status';
import { ReplayError, type ReplayObserver } from '../replay/player';
import { type ReproduceOptions, type Reproduction, reproduce } from '../replay/reproduce';
import { auditPatches } from './audit';
import { RefusalError } from './refusal';
import { momentOf, type Run } from './run';
import { worldPrintOf } from './world-print';

/** Reproduces the run of a result or a lecture. Throws RefusalError. */
export async function reproduceRun<Observer extends ReplayObserver>(
  run: Run,
  worldPrint: string,
  options: Omit<ReproduceOptions<Observer>, 'isRecordedWorld'>,
): Promise<Reproduction<Observer>> {
  auditPatches(run);
  // A sitting records no world.
  const isRecordedWorld = (world: World) => worldPrint !== '' && worldPrintOf(world) === worldPrint;
  try {
    return await reproduce(momentOf(run), { ...options, isRecordedWorld });
  } catch (error) {
    if (error instanceof LockedError) throw new RefusalError('locked', error.lock);
    throw error instanceof ReplayError ? new RefusalError('log', error.message) : error;
  }
}

const TIME_LIMIT_MS = 60_000;

/** Ends a replay that takes too long in the student's own worker, which cannot be terminated from outside. */
export function watchdog(): ReplayObserver {
  let end: number | undefined;
  return {
    onWorld() {
      // The start comes first, and may need a week of earlier steps.
      end ??= downloads.workingTime() + TIME_LIMIT_MS;
      if (downloads.workingTime() > end) throw new RefusalError('time');
    },
  };
}
