/** What the result of one operation means, before any earlier one is considered. */

import { Execution, Exit, type HistoryEntry } from '../../model/history';
import type { Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { isProbe } from './operation-log';

export interface Result {
  /** `unavailable`: a probe has found that the resource can't run on the node, which is no failure of it. */
  readonly outcome: 'pending' | 'cancelled' | 'success' | 'failure' | 'unavailable' | 'expired';
  /** The role that the agent has reported, if it is more telling than the operation. */
  readonly reported: Role | null;
  /** Where trying again is pointless. */
  readonly rulesOut: 'node' | 'cluster' | null;
}

const UNDEGRADED: Readonly<Record<number, number>> = {
  [Exit.Degraded]: Exit.Success,
  [Exit.DegradedPromoted]: Exit.Promoted,
};

const REPORTED: Readonly<Record<number, Role>> = {
  [Exit.Promoted]: Role.Promoted,
  [Exit.FailedPromoted]: Role.Promoted,
};

const HOPELESS_EXIT: Readonly<Record<number, Result['rulesOut']>> = {
  [Exit.InvalidArguments]: 'node',
  [Exit.Unimplemented]: 'node',
  [Exit.NoPermission]: 'node',
  [Exit.NotInstalled]: 'node',
  [Exit.NotConfigured]: 'cluster',
};

const HOPELESS_EXECUTION: Readonly<Record<number, Result['rulesOut']>> = {
  [Execution.HardError]: 'node',
  [Execution.NotInstalled]: 'node',
  [Execution.NoFenceDevice]: 'node',
  [Execution.NoSecrets]: 'node',
  [Execution.FatalError]: 'cluster',
};

const PROBE_ANSWERS: readonly number[] = [Exit.Success, Exit.NotRunning, Exit.Promoted];

/** A degraded resource counts as a working one. */
export const exitOf = ({ exit, task }: HistoryEntry): number =>
  task === 'monitor' ? (UNDEGRADED[exit] ?? exit) : exit;

/** A probe that has told the resource's state, whatever was expected. */
export const isAnsweredProbe = (entry: HistoryEntry): boolean => isProbe(entry) && PROBE_ANSWERS.includes(entry.exit);

function isUnavailable(entry: HistoryEntry, { top }: Primitive): boolean {
  const { exit, execution } = entry;
  return (
    isProbe(entry) &&
    ((exit === Exit.InvalidArguments && top.kind !== 'bundle') ||
      exit === Exit.NotInstalled ||
      execution === Execution.NotInstalled)
  );
}

const result = (
  outcome: Result['outcome'],
  reported: Role | null = null,
  rulesOut: Result['rulesOut'] = null,
): Result => ({
  outcome,
  reported,
  rulesOut,
});

export function resultOf(entry: HistoryEntry, resource: Primitive): Result {
  const { execution, expected } = entry;
  if (isUnavailable(entry, resource)) return result('unavailable', Role.Stopped, 'node');
  if (execution === Execution.Pending) return result('pending');
  if (execution === Execution.Cancelled) return result('cancelled');
  if (execution !== Execution.Done && execution !== Execution.Error)
    return result('failure', null, HOPELESS_EXECUTION[execution]);

  const exit = exitOf(entry);
  // An unmanaged resource may be stopped by hand.
  if (exit === Exit.NotRunning && (isProbe(entry) || exit === expected || resource.unmanaged))
    return result('success', Role.Stopped);
  const isFound = isProbe(entry) && (exit === Exit.Promoted || (exit === Exit.Success && expected === Exit.NotRunning));
  if (isFound || (exit === expected && PROBE_ANSWERS.includes(exit))) return result('success', REPORTED[exit]);
  // A recurring operation that the agent lacks says nothing against the node.
  const isOptional = exit === Exit.Unimplemented && entry.intervalMs > 0;
  return result('failure', REPORTED[exit], isOptional ? null : HOPELESS_EXIT[exit]);
}
