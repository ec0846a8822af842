import type { BranchName } from '../../../engine/view';
import type { Millis } from '../../../world/time';
import { engine } from '../../shared/state/engine';

interface SeekTarget {
  readonly branch: BranchName;
  readonly time: Millis | null;
}

/** Upper bound on the delay between the engine's answer and the updated view, even on a slow computer. */
const VIEW_DELAY_MS = 1000;

let queued: SeekTarget | null = null;
/** The last requested position, until it is displayed. */
let pending: SeekTarget | null = null;
let inFlight = false;

export const pendingSeek = (): SeekTarget | null => pending;

/** Shows the world at a point in time. While a request is in flight, only the latest of any further ones is sent. */
export async function seekTo(branch: BranchName, time: Millis | null): Promise<void> {
  queued = pending = { branch, time };
  if (inFlight) return;
  inFlight = true;
  try {
    while (queued) {
      const next: SeekTarget = queued;
      queued = null;
      await engine().ask('look', next);
    }
  } finally {
    inFlight = false;
    const answered = pending;
    setTimeout(() => {
      if (pending === answered) pending = null;
    }, VIEW_DELAY_MS);
  }
}
