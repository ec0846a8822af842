/** Explains a resource's planned actions from the causes that the solver recorded. */

import { entryOf } from '../../kernel/records';
import { changesOf } from '../scheduler/graph/changes';
import type { SchedulerResult } from '../scheduler/index';
import type { Primitive, Resource } from '../scheduler/model/resource';
import type { Task } from '../scheduler/model/task';
import { primitivesOf, recordedName } from '../scheduler/model/tree';
import type { Action } from '../scheduler/plan/action';
import type { Fencing, PlannedAction, Restart, Why } from './explanation';

const TASKS: readonly Task[] = ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'];

/** Maps the pseudo-actions that complete a group or clone action, such as `running`, to that action's name. */
const PLAIN_TASK: Readonly<Record<string, string>> = {
  running: 'start',
  stopped: 'stop',
  promoted: 'promote',
  demoted: 'demote',
};

/** The name to show for a resource. A clone instance is shown under its clone's name. */
const nameOf = (resource: Resource): string => (resource.instance === null ? resource : resource.top).id;

/** Follows a blocked action's chain of causes until it reaches another resource or ends. */
function originOf(action: Action): Action {
  const seen = new Set<Action>();
  let current = action;
  for (;;) {
    const { cause } = current.blocked;
    if (!cause || !('other' in cause) || seen.has(cause.other)) return current;
    seen.add(current);
    current = cause.other;
    const isForeign = current.resource?.top !== action.resource?.top;
    if (isForeign || (current.resource !== action.resource && current.resource?.kind === 'primitive')) return current;
  }
}

/** Why an action cannot be carried out. */
export function whyBlocked({ cluster }: SchedulerResult, action: Action): Why {
  const origin = originOf(action);
  const { resource, task, blocked } = origin;
  const node = origin.node?.name ?? '';
  if (!resource) return origin.node ? { is: 'waits-for-fencing', node } : { is: 'waits-for-enough' };
  if (resource !== action.resource && origin.resource?.top !== action.resource?.top)
    return { is: 'waits-for', other: nameOf(resource), task: entryOf(PLAIN_TASK, task) ?? task };
  if (blocked.cause?.kind === 'no-quorum' || blocked.cause?.kind === 'quorum-freeze')
    return { is: 'no-quorum', policy: cluster.options.noQuorumPolicy };
  if (task === 'probe') return { is: 'waits-for-probe', node };
  if (origin.node?.unclean) return { is: 'waits-for-fencing', node };
  if (resource !== action.resource)
    return { is: 'waits-for', other: recordedName(resource), task: entryOf(PLAIN_TASK, task) ?? task };
  return { is: 'unknown', reason: blocked.cause?.kind ?? null };
}

/** The required actions of a resource, including those that are blocked. */
export function plannedFor(result: SchedulerResult, resource: Resource): PlannedAction[] {
  return primitivesOf(resource).flatMap((primitive) =>
    result.plan
      .actionsOf(primitive)
      .filter(({ task, required, pseudo }) => TASKS.includes(task) && required.holds && !pseudo)
      .map((action) => {
        const why = action.blocked.holds ? whyBlocked(result, action) : null;
        const blockedBy = why?.is === 'waits-for' ? why.other : null;
        return {
          resource: primitive.id,
          task: action.task,
          node: action.node?.name ?? null,
          possible: !why,
          blockedBy,
        };
      }),
  );
}

/** Why a healthy resource is restarted on its current node; null if it is not, or if the cause is unknown. */
export function restartOf({ plan }: SchedulerResult, primitives: readonly Primitive[]): Restart | null {
  const change = changesOf(plan).find(({ verb, resource }) => verb === 'Restart' && primitives.includes(resource));
  const cause = change?.cause;
  if (cause?.kind === 'definition-changed') return { by: 'definition' };
  if (!cause || !('other' in cause) || !cause.other.resource) return null;
  const { resource, task } = cause.other;
  return { by: 'ordering', other: nameOf(resource), task: entryOf(PLAIN_TASK, task) ?? task };
}

/** The nodes to be fenced on which a resource counts as active. */
export function fencingsOf({ plan }: SchedulerResult, primitives: readonly Primitive[]): Fencing[] {
  return [...plan.unclean].flatMap(([node, cause]): Fencing[] => {
    if (!primitives.some(({ status }) => status.activeOn.includes(node))) return [];
    if (cause.kind === 'resource-failed')
      return [{ node: node.name, by: 'failure', resource: recordedName(cause.resource) }];
    const by =
      cause.kind === 'requested'
        ? 'request'
        : cause.kind === 'ticket-lost'
          ? 'ticket'
          : cause.kind === 'no-quorum'
            ? 'quorum'
            : 'loss';
    return [{ node: node.name, by, resource: null }];
  });
}
