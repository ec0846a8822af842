/** Finds the changes that broke a guard, by undoing some of them in copies. */
import { clustersOf } from '../../../analysis/facts/clusters';
import type { Pause } from '../../../kernel/runtime';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { World } from '../../../world/world';
import { restarted } from '../restart';
import { changedEntries, restoreEntries } from './cib-entries';
import { changedFiles, restoreFiles } from './etc-files';

/** Each costs several restarts. */
const CULPRITS_MAX = 6;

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

  async function soundCopy(undone: readonly string[]): Promise<World | null> {
    const isUndone = (change: string) => undone.includes(change);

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

  const all = await soundCopy(changes);
  if (!all) return null;

  // Undoing the culprits and the first `rest.count` changes always helps. The last of the fewest such changes is a culprit too.
  const culprits: string[] = [];
  let rest: Success = { count: changes.length, world: all };
  const undoFirst = (count: number) => soundCopy([...changes.slice(0, count), ...culprits]);

  while (culprits.length < CULPRITS_MAX) {
    rest = await fewest(culprits.length > 0 ? 1 : 0, rest, undoFirst);
    if (rest.count <= 1) break;

    culprits.push(changes[rest.count - 1] as string);
    const alone = await soundCopy(culprits);
    if (alone) return alone;

    rest = { ...rest, count: rest.count - 1 };
  }
  return rest.world;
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
