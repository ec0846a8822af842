/** Lasting conditions of resources. Each is an event in the input in which it begins. */

import { whyMessages } from '../../analysis/why/messages';
import { describePlacement } from '../../analysis/why/sentence';
import { explainResult } from '../../pacemaker/explain/index';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import { Exit, type HistoryEntry } from '../../pacemaker/scheduler/model/history';
import type { Primitive, Resource } from '../../pacemaker/scheduler/model/resource';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { isActive, primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { isFailureCopy } from '../../pacemaker/scheduler/state/status/operation-log';
import { inBoth } from '../../text/translated';
import type { ResourceEvent } from './events';

/** By a key that stays the same while the condition lasts. */
export function conditionsOf(
  result: SchedulerResult,
  at: Pick<ResourceEvent, 'time' | 'sources'>,
): Map<string, ResourceEvent> {
  const { cluster } = result;
  const conditions = new Map<string, ResourceEvent>();
  const add = (key: string, resource: string, change: ResourceEvent['change'], details: Partial<ResourceEvent>) => {
    const event = { kind: 'resource', ...at, resource, change, nodes: [] } as const;
    conditions.set(`${change} ${resource} ${key}`, { ...event, threshold: null, why: null, ...details });
  };
  for (const finding of result.findings()) {
    if (finding.kind === 'migration-threshold') {
      const { resource, node, failures } = finding;
      // One failed start sets the count to INFINITY, whatever the threshold is.
      const threshold = failures >= INFINITY ? INFINITY : finding.threshold;
      add(node.name, resource.baseId, 'threshold', { nodes: [node.name], threshold });
    } else if (finding.kind === 'multiple-active') {
      const nodes = nodesSeenRunning(finding.resource);
      if (nodes.length > 1) add('', finding.resource.baseId, 'multiple-active', { nodes });
    }
  }
  for (const resource of cluster.resources.filter((each) => !each.orphan && isIdle(result, each))) {
    const explanation = explainResult(result, resource.id);
    if (!explanation) continue;
    const { is } = explanation.outcome.why;
    // Failures are events of their own.
    const why = inBoth(
      (language) => describePlacement({ ...explanation, failures: [] }, whyMessages[language]).sentence,
    );
    add(is, resource.id, is === 'disabled' ? 'disabled' : 'idle', { why });
  }
  return conditions;
}

/** The scheduler also counts a failed start or probe as active, which doesn't show that anything ran. */
function nodesSeenRunning({ status }: Primitive): string[] {
  const unproven = status.histories
    .filter(({ entries }) => entries.some(isFailedStart) || isFailedProbe(entries.at(-1)))
    .map(({ node }) => node);
  return status.activeOn.filter((node) => !unproven.includes(node)).map(({ name }) => name);
}

/** The copy of a failure stays in the history after a later start has succeeded. */
const isFailedStart = (entry: HistoryEntry): boolean =>
  entry.task === 'start' && entry.exit !== Exit.Success && !isFailureCopy(entry);

const isFailedProbe = (entry: HistoryEntry | undefined): boolean =>
  entry?.task === 'monitor' && entry.intervalMs === 0 && entry.exit === Exit.Error;

/** Whether it is blocked, or doesn't run and is not about to. A clone needs only one instance. */
function isIdle({ plan }: SchedulerResult, resource: Resource): boolean {
  const primitives = primitivesOf(resource);
  if (primitives.some(({ blocked }) => blocked)) return true;
  const idle = primitives.filter((each) => !isActive(each) && !plan.target(each).node);
  return idle.length > 0 && (resource.kind === 'group' || idle.length === primitives.length);
}
