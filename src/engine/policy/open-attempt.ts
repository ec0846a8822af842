import { sittingOf } from '../../lab/format/sitting-key';
import type { EngineContext } from '../context';
import { isCopy } from '../replay/input-log';
import type { Attempt, Delivery } from './attempt-policy';

function deliveryOf({ lab, timeline }: EngineContext): Delivery {
  if (sittingOf(lab)) return 'server';
  return isCopy(timeline.log.branch) ? 'copy' : 'local';
}

/** Gathers the facts of the attempt that is open in an engine. */
export function openAttemptOf(engine: EngineContext): Attempt {
  const { world, labSession, sittingAccess, examClock } = engine;
  // While a lab loads, the session still has the previous one.
  const port = labSession.lab?.id === engine.lab ? labSession.lab : null;

  return {
    progress: world.lab,
    lab: port ? (port.display?.(world) ?? {}) : labSession.preview,
    mode: labSession.mode,
    delivery: deliveryOf(engine),
    isLocked: sittingAccess.isLocked,
    isReleased: sittingAccess.isReleased,
    isOriginalRunning: examClock.withheld !== undefined,
  };
}
