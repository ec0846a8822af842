/** The fencing that a run of the scheduler decides on, or would if it could. */

import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Node } from '../../pacemaker/scheduler/model/resource';
import type { FencingCause } from '../../pacemaker/scheduler/plan/action';
import { failedOperation } from '../evidence/recorded-runs';
import type { FailedOperation, FenceNeed } from './events';

export function fenceNeedsOf(result: SchedulerResult): FenceNeed[] {
  const { cluster, plan } = result;
  const scheduled = new Map<Node, FencingCause>();
  for (const { operation, node, meta, required } of plan.actionsOf(null))
    if (operation === 'stonith' && node && meta?.stonith_action !== 'on' && required.cause?.kind === 'fencing')
      scheduled.set(node, required.cause.why);
  return [...new Map([...scheduled, ...plan.unclean])].map(([node, planned]) => {
    const cause = node.unclean ?? planned;
    const canTry = cluster.options.stonithEnabled && cluster.hasFenceDevice;
    return {
      node: node.name,
      action: cluster.options.stonithAction,
      cause: cause.kind,
      about: 'resource' in cause ? cause.resource.baseId : null,
      failure: failureBehind(result, node, cause),
      obstacle: scheduled.has(node) ? null : canTry && !cluster.hasQuorum ? 'no-quorum' : 'no-fencing',
    };
  });
}

/** A remote or guest node is fenced for the failure of its connection or machine, which is recorded on another node. */
function failureBehind({ cluster }: SchedulerResult, node: Node, cause: FencingCause): FailedOperation | null {
  const own = cluster.failures.filter(
    (failure) => cause.kind === 'resource-failed' && failure.resource === cause.resource && failure.node === node,
  );
  const failure =
    own.find(({ onFail }) => onFail === 'fence') ??
    own[0] ??
    cluster.failures.find(
      ({ resource }) =>
        resource.status.failed && (resource === node.connection || resource === node.connection?.container),
    );
  return failure ? failedOperation(cluster, failure) : null;
}
