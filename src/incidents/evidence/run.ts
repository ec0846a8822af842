/** The operations that really ran, from the logs and from the history in the inputs. */

import type { Operation } from '../logs/wordings';
import { type Bounds, between, byTime, overlap, type Source } from './source';

export interface Run extends Operation {
  task: string;
  intervalMs: number | null;
  /** The best guess of its end, for ordering and display. */
  readonly time: number;
  /** The earliest time at which it may have begun; null if nothing tells. */
  began: number | null;
  readonly ended: Bounds;
  /** In Pacemaker's words: `ok`, `not running`, `Timed Out`. */
  readonly result: string;
  /** What the DC expected; null if nothing tells. */
  expected: string | null;
  isFailure: boolean;
  /** What the agent said; '' when nothing. */
  reason: string;
  timeoutMs: number | null;
  /** For a monitor: it is known to have succeeded one interval before. */
  isRepeat: boolean;
  /** How long it took, if an input tells. */
  tookMs: number | null;
  /** The first step whose history has it; null if none has. */
  step: number | null;
  /** Only an input's history tells of it. That keeps the last operation alone, so others may have come before it unseen. */
  readonly isRecordedOnly: boolean;
  /** The time of the decision that it carried out; null if none is known. */
  plannedAt: number | null;
  readonly sources: Source[];
}

/** The history records a reload as a start. */
const keyOf = ({ resource, node, task }: Run) => `${resource} ${node} ${task.replace(/^reload.*/, 'start')}`;

/** History has whole seconds, and the nodes' clocks are only nearly alike. */
const SLACK_MS = 2_000;

/** One that both tell of counts once, with the times of the log. In the order of time. */
export function mergeRuns(logged: readonly Run[], recorded: readonly Run[]): Run[] {
  const known = Map.groupBy(logged.toSorted(byTime), keyOf);
  const others = recorded.filter((run) => {
    const near = between(known.get(keyOf(run)) ?? [], run.ended.earliest - 60_000, run.ended.latest + 60_000);
    const fits = (each: Run) =>
      overlap(each.ended, run.ended, SLACK_MS) && (each.isFailure === run.isFailure || each.result === run.result);
    const same = near
      .filter(fits)
      .sort(
        (a, b) =>
          Number(a.step !== null) - Number(b.step !== null) ||
          Math.abs(a.time - run.time) - Math.abs(b.time - run.time),
      )[0];
    if (!same) return true;
    same.began ??= run.began;
    same.intervalMs ??= run.intervalMs;
    same.expected ??= run.expected;
    same.timeoutMs ??= run.timeoutMs;
    same.tookMs ??= run.tookMs;
    same.reason ||= run.reason;
    same.isFailure ||= run.isFailure;
    if (same.step === null) same.sources.push(...run.sources);
    same.step ??= run.step;
    return false;
  });
  return [...logged, ...others].sort(byTime);
}
