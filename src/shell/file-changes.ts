import { entryOf } from '../kernel/records';
import { collectingEdits } from '../machine/program-files';
import { subsystems } from '../machine/subsystem';
import { noticeNotSimulated } from '../machine/support-notice';
import { type Writer, writingAs } from '../machine/unsynced';
import type { World } from '../world/world';
import type { RunningProcess } from './running';

/** Makes a change of a draft world on behalf of a process, so that caches and cluster locks follow its files. */
export function changeFilesAs<Result>(running: RunningProcess, world: World, change: () => Result): Result {
  const { table, machine, pid } = running;
  const before = table.runtime.world;
  const writer: Writer = {
    now: before.now,
    isCached: table.cachesWrites,
    isSession: machine?.processes[pid]?.session === true,
    clusterChanges: [],
  };
  const edited = new Set<string>();
  const result = collectingEdits(edited, () => writingAs(writer, change));

  if (machine)
    for (const path of edited) noticeNotSimulated(world, machine.name, `editing the built-in program ${path}`);

  for (const { machine: name, device, paths } of writer.clusterChanges) {
    const changed = entryOf(world.machines, name);
    if (!changed) continue;

    for (const each of subsystems) each.clusterChange?.(world, changed, device, paths);
  }

  return result;
}
