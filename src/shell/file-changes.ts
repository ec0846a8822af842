import { entryOf } from '../kernel/records';
import { isWaived, MILD_DATA_LOSS } from '../kernel/waivers';
import { subsystems } from '../machine/subsystem';
import { type Writer, writingAs } from '../machine/unsynced';
import type { World } from '../world/world';
import type { RunningProcess } from './running';

/** Makes a change of a draft world on behalf of a process, so that caches and cluster locks follow its files. */
export function changeFilesAs<Result>(running: RunningProcess, world: World, change: () => Result): Result {
  const { table, machine, pid } = running;
  const before = table.runtime.world;
  const writer: Writer = {
    now: before.now,
    isCached: table.cachesWrites && !isWaived(before, MILD_DATA_LOSS),
    isSession: machine?.processes[pid]?.session === true,
    clusterChanges: [],
  };
  const result = writingAs(writer, change);

  for (const { machine: name, device, paths } of writer.clusterChanges) {
    const changed = entryOf(world.machines, name);
    if (!changed || isWaived(before, MILD_DATA_LOSS)) continue;

    for (const each of subsystems) each.clusterChange?.(world, changed, device, paths);
  }

  return result;
}
