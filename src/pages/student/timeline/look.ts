import type { BranchName } from '../../../engine/views/view';
import type { Millis } from '../../../world/time';
import { engine } from '../../shared/state/engine';

interface Look {
  readonly branch: BranchName;
  readonly time: Millis | null;
}

/** The view follows the engine's answer within so long, also on a slow computer. */
const SHOWN_MS = 1000;

let wanted: Look | null = null;
/** The last moment asked for, until it is shown. */
let awaited: Look | null = null;
let asking = false;

export const awaitedLook = (): Look | null => awaited;

/** Shows a moment; while one is being made, only the last of those that were asked for meanwhile counts. */
export async function lookAt(branch: BranchName, time: Millis | null): Promise<void> {
  wanted = awaited = { branch, time };
  if (asking) return;
  asking = true;
  try {
    while (wanted) {
      const next: Look = wanted;
      wanted = null;
      await engine().ask('look', next);
    }
  } finally {
    asking = false;
    const answered = awaited;
    setTimeout(() => {
      if (awaited === answered) awaited = null;
    }, SHOWN_MS);
  }
}
