/** Runs a child for a limited time. */
import type { Millis } from '../world/time';
import { BoundOutput, boundProcess } from './bound';
import { Collector } from './openfile';
import type { Process, SpawnOptions } from './process';
import type { RunningProcess } from './running';

/** What a signal reaches if the child has a process group of its own. */
export function familyOf(target: RunningProcess): RunningProcess[] {
  const descends = (each: RunningProcess | null): boolean =>
    each !== null && (each === target || descends(each.parent));
  return [...target.table.processes].filter((each) => each.group === target.group && descends(each));
}

export async function endsWithin(process: Process, target: RunningProcess, ms: Millis): Promise<boolean> {
  const bound = boundProcess(process);
  const deadline = Number.isFinite(ms) ? bound.world.now + Math.round(ms) : undefined;
  while (target.status === null) if (!(await bound.wait(target.changed, deadline))) return false;
  return true;
}

/** Like `capture`, but kills the child and its family after `limit`. */
export async function captureWithin(process: Process, argv: readonly string[], limit: Millis, options: SpawnOptions) {
  const bound = boundProcess(process);
  const stdout = new Collector();
  const stderr = new Collector();
  const streams = { stdout: new BoundOutput(bound, stdout), stderr: new BoundOutput(bound, stderr) };
  const child = await bound.spawn(argv, { ...options, ...streams });

  const { running } = bound;
  const target = [...running.table.processes].find(({ parent, pid }) => parent === running && pid === child.pid);
  const isLate = target !== undefined && !(await endsWithin(process, target, limit));
  if (isLate) for (const each of familyOf(target)) each.signal('KILL');

  const status = await child.wait();
  return { status, isLate, stdout: stdout.text, stderr: stderr.text };
}
