/** Finds the changes that broke a guard, by undoing some of them in copies. */
import { clustersOf } from '../../../analysis/facts/clusters';
import type { Pause } from '../../../kernel/runtime';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { World } from '../../../world/world';
import { restarted } from '../restart';
import { changedEntries, restoreEntries } from './cib-entries';
import { changedFiles, restoreFiles } from './etc-files';

const onlineCount = (world: World) => clustersOf(world)[0]?.nodes.filter(({ online }) => online).length ?? 0;

/** A restarted copy that is sound, with few of the student's changes undone. Null if undoing them all doesn't help. */
export async function withoutDamage(
  start: World,
  handedIn: World,
  isSound: (world: World) => Promise<boolean>,
  pause?: Pause,
): Promise<World | null> {
  // Resources are undone before the files that they need.
  const entries = changedEntries(start, handedIn);
  const files = changedFiles(start, handedIn);
  const changes = [...entries, ...files];

  async function soundCopy(from: number, to: number): Promise<World | null> {
    const isUndone = (change: string) => changes.slice(from, to).includes(change);

    let sandbox = new Sandbox(handedIn);
    restoreFiles(sandbox, start, files.filter(isUndone));
    if (onlineCount(handedIn) < onlineCount(start)) sandbox = new Sandbox(await restarted(sandbox.world, pause));

    const machine = clustersOf(sandbox.world)[0]?.machine.name;
    if (!machine) return null;

    restoreEntries(sandbox, start, entries.filter(isUndone));
    await sandbox.type({ machine, command: 'crm_resource --cleanup' });

    const copy = await restarted(sandbox.world, pause);
    // Restored files take effect at the restart. A clone is judged without what came before that.
    return (await isSound({ ...copy })) ? copy : null;
  }

  const all = await soundCopy(0, changes.length);
  if (!all) return null;

  const prefix = await fewest(0, { count: changes.length, world: all }, (count) => soundCopy(0, count));
  if (prefix.count <= 1) return prefix.world;

  // Usually one change did the damage, and it is then the last of these.
  const undoLast = (count: number) => soundCopy(prefix.count - count, prefix.count);
  return (await undoLast(1)) ?? (await fewest(2, prefix, undoLast)).world;
}

interface Success {
  readonly count: number;
  readonly world: World;
}

/** Bisects for the smallest count from `least` on with which the attempt succeeds. */
async function fewest(
  least: number,
  known: Success,
  attempt: (count: number) => Promise<World | null>,
): Promise<Success> {
  if (least >= known.count) return known;

  const count = Math.floor((least + known.count) / 2);
  const world = await attempt(count);
  return world ? fewest(least, { count, world }, attempt) : fewest(count + 1, known, attempt);
}
