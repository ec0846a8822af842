/** Failed operations, and what the scheduler's lines say follows from them. */

import type { Run } from '../evidence/run';
import { lastBefore } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import type { Secrets } from '../secrets';
import type { FailureEvent, ResourceEvent } from './events';

/** A monitor that keeps failing is logged again within this time. */
const REPEAT_MS = 2_000;

export function failureEvents(runs: readonly Run[], secrets: Secrets): FailureEvent[] {
  const reported = new Map<string, number>();
  return runs.flatMap(({ isFailure, time, resource, node, task, result, expected, reason, timeoutMs, sources }) => {
    const key = `${resource} ${node} ${task}`;
    if (!isFailure || (task === 'monitor' && time - (reported.get(key) ?? Number.NEGATIVE_INFINITY) < REPEAT_MS))
      return [];
    reported.set(key, time);
    const outcome = {
      timedOut: result.startsWith('Timed Out'),
      timeoutMs,
      result: secrets.quote(result),
      expected: expected && secrets.quote(expected),
      reason: secrets.quote(reason),
    };
    return { kind: 'failure', time, resource, node, operation: task, ...outcome, sources };
  });
}

/** The scheduler repeats these lines in every run. One that has not come for so long is news again. */
const SAME_CONDITION_MS = 3_600_000;

/** After another loss of contact, a resource that is active twice is news too. */
const lastLossBefore = (time: number, facts: LogFacts) =>
  lastBefore(facts.of('peer'), time - REPEAT_MS, ({ isMember }) => !isMember)?.time ?? 0;

/** The conditions that the logs state and no input shows. */
export function loggedConditions(facts: LogFacts, told: readonly ResourceEvent[]): ResourceEvent[] {
  const stated = new Map<string, number>();
  const failures = facts.of('recorded-failure');
  return facts.of('threshold', 'multiple-active').flatMap((fact): ResourceEvent[] => {
    const { kind: change, time, source } = fact;
    const resource = fact.resource.replace(/:\d+$/, '');
    const nodes = fact.kind === 'threshold' ? [fact.node] : [];
    const key = `${change} ${resource} ${nodes}`;
    const since = fact.kind === 'multiple-active' ? lastLossBefore(time, facts) : 0;
    const isRepeated = (stated.get(key) ?? Number.NEGATIVE_INFINITY) > Math.max(since, time - SAME_CONDITION_MS);
    stated.set(key, time);
    // The line names a clone where the input names its primitive.
    const isSame = (each: ResourceEvent) =>
      each.change === change &&
      each.time >= since &&
      each.time < time + 2_000 &&
      (each.resource === resource || each.time > time - 2_000);
    // The scheduler counts a failed start or probe as active, which doesn't show that anything ran.
    const isUnproven = (each: (typeof failures)[number]) =>
      each.resource === resource && /^(start|probe)$/.test(each.task) && Math.abs(each.time - time) < REPEAT_MS;
    if (isRepeated || told.some(isSame) || (change === 'multiple-active' && failures.some(isUnproven))) return [];
    return [{ kind: 'resource', time, resource, change, nodes, threshold: null, why: null, sources: [source] }];
  });
}
