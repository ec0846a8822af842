/** Failed operations, from the inputs' history and from the logs. */

import { rcText } from '../../../pacemaker/exit-status';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { Execution } from '../../../pacemaker/scheduler/model/history';
import type { Failure } from '../../../pacemaker/scheduler/model/resource';
import { groupBy } from '../group';
import type { LogFacts, OperationResult } from '../logs/facts';
import type { FailedOperation, FailureEvent } from './events';

export function failedOperation(cluster: Cluster, { resource, node, entry }: Failure): FailedOperation {
  const timedOut = entry.execution === Execution.TimedOut;
  const configured = cluster.operation(resource, entry.task, entry.intervalMs, node).timeoutMs;
  const ran = Number(entry.xml.attributes['exec-time']);
  // The timeout may have been raised since. The time that the operation ran for then tells the old one.
  const wasShorter = ran >= 1000 && ran < configured * 0.8;
  return {
    resource: resource.baseId,
    node: node.name,
    operation: entry.task === 'monitor' && entry.intervalMs === 0 ? 'probe' : entry.task,
    timedOut,
    timeoutMs: !timedOut ? null : wasShorter ? Math.round(ran / 1000) * 1000 : configured,
    result: timedOut ? 'Timed Out' : rcText(entry.exit),
    reason: entry.xml.attributes['exit-reason'] ?? '',
  };
}

/** The failures in a CIB's history, by a key that stays the same from input to input. */
export function recordedFailures(cluster: Cluster): Map<string, FailureEvent> {
  return new Map(
    cluster.failures.map((failure) => {
      const { key, callId, changedAt } = failure.entry;
      const time = Math.min(changedAt || cluster.now, cluster.now) * 1000;
      const event: FailureEvent = { kind: 'failure', time, ...failedOperation(cluster, failure) };
      return [`${key} ${failure.node.name} ${callId} ${changedAt}`, event];
    }),
  );
}

function isFailure({ operation, result }: OperationResult): boolean {
  if (/^(ok|promoted|master|cancelled|pending)$/i.test(result) || operation === 'notify') return false;
  return operation !== 'probe' || !/^not (running|installed)$/i.test(result);
}

/** History entries have whole seconds, and some have the time at which the operation began. */
const SLACK_MS = 5_000;

/** The logged failures that no input records, such as those that were cleaned up in between. */
export function loggedFailures(recorded: readonly FailureEvent[], { results }: LogFacts): FailureEvent[] {
  const keyOf = ({ resource, node, operation }: OperationResult | FailureEvent) => `${resource} ${node} ${operation}`;
  const known = groupBy(recorded, keyOf);
  const reported = new Map<string, number>();
  return results.filter(isFailure).flatMap((logged): FailureEvent[] => {
    const { time, resource, node, operation, result, reason } = logged;
    const isRepeated = time - (reported.get(keyOf(logged)) ?? 0) < SLACK_MS;
    reported.set(keyOf(logged), time);
    const isRecorded = known
      .get(keyOf(logged))
      ?.some((each) => time > each.time - SLACK_MS && time < each.time + (each.timeoutMs ?? 0) + 4 * SLACK_MS);
    if (isRepeated || isRecorded) return [];
    const timedOut = result.startsWith('Timed Out');
    const [, minutes = 0, seconds = 0] = /after (?:(\d+)m)?(?:([\d.]+)s)?$/.exec(result) ?? [];
    const timeoutMs = (Number(minutes) * 60 + Number(seconds)) * 1000 || null;
    return [{ kind: 'failure', time, resource, node, operation, timedOut, timeoutMs, result, reason }];
  });
}
