import { produce } from '../../kernel/draft';
import { logTo } from '../../machine/log';
import type { World } from '../../world/world';

const GAP = "The test's events were not logged. Logging resumes here.";

/** Most trials write no logs, to save time. A copy that someone debugs needs them, and its journals must own up to the gap. */
export function withResumedLogs(world: World): World {
  if (!world.discardsLogs) return world;

  return produce(world, (draft) => {
    delete draft.discardsLogs;

    for (const machine of Object.values(draft.machines))
      if (machine.power === 'running') logTo(draft, machine, { identifier: 'quorate', priority: 4, message: GAP });
  });
}
