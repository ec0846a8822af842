import { hasLastingChange } from '../../explain/work/lasting-change';
import { patchesBetween } from '../../kernel/patches';
import { entryOf } from '../../kernel/records';
import type { ProcessTable } from '../../shell/table';
import type { World } from '../../world/world';

/** Where merely looking updates a time stamp. */
const VOLATILE = /^machines\/[^/]+\/root\/entries\/(proc|sys|dev|var\/entries\/log)\//;

const SHELL_HISTORY = /\/\.bash_history(\/|$)/;

/** Whether a shell's history changes, or a file or folder gets a new time stamp and nothing else. */
function touchesFile(before: World, after: World): boolean {
  const paths = patchesBetween(before, after).map(({ path }) => path.join('/'));
  const isAlone = (stamp: string) =>
    paths.every((path) => path === stamp || !path.startsWith(stamp.replace(/mtime$/, '')));
  const isTouch = (path: string) => path.endsWith('/mtime') && !VOLATILE.test(path) && isAlone(path);

  return paths.some((path) => SHELL_HISTORY.test(path) || isTouch(path));
}

const clearsKernelLog = (before: World, after: World): boolean =>
  Object.values(before.machines).some(
    ({ name, log }) => !log.at(-1)?.cleared && entryOf(after.machines, name)?.log.at(-1)?.cleared,
  );

const writesCacheBack = (before: World, after: World): boolean =>
  Object.values(before.machines).some(({ name, root, unsynced = [] }) => {
    const machine = entryOf(after.machines, name);
    return machine?.root === root && (machine.unsynced?.length ?? 0) < unsynced.length;
  });

/** More than makes an undo step: `touch`, `sync` and `dmesg -C` count too. */
const changesSomething = (before: World, after: World): boolean =>
  hasLastingChange(before, after) ||
  touchesFile(before, after) ||
  writesCacheBack(before, after) ||
  clearsKernelLog(before, after);

/** From now on, a transaction of a `ReadOnlyJob` that would change something is dropped, and ends the job. */
export function guardWatchers({ runtime, processes }: ProcessTable): void {
  runtime.checkTransaction ??= (before, after) => {
    const task = runtime.tasks.current;
    const process = task && [...processes].find(({ readOnlyJob, tasks }) => readOnlyJob && tasks.has(task));
    if (process && changesSomething(before, after)) process.refuseIfReadOnly();
  };
}
