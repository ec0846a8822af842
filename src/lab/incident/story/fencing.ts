/** Follows the fencing of each node through the inputs, and completes it from the logs. */

import type { SchedulerResult } from '../../../pacemaker/scheduler/index';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import type { FencingCause } from '../../../pacemaker/scheduler/plan/action';
import { groupBy } from '../group';
import type { FenceResult, LogFacts } from '../logs/facts';
import type { FailedOperation, FailureEvent, FencingEvent } from './events';
import { failedOperation } from './failures';

/** Nodes log one result at slightly different times. */
const SAME_RESULT_MS = 10_000;
/** How long before its result a fencing may have been asked for. */
const ATTEMPT_MS = 300_000;

const NO_RESULT = { ownLog: null, by: null, doneAt: null, cleanAt: null, failedAttempts: 0, error: null } as const;

/** The fencing that a run decides on, or would if it could. */
export function fencingsOf(result: SchedulerResult): FencingEvent[] {
  const { cluster, plan } = result;
  const scheduled = new Map<Node, FencingCause>();
  for (const { operation, node, meta, required } of plan.actionsOf(null))
    if (operation === 'stonith' && node && meta?.stonith_action !== 'on' && required.cause?.kind === 'fencing')
      scheduled.set(node, required.cause.why);
  return [...new Map([...scheduled, ...plan.unclean])].map(([node, planned]) => {
    const cause = node.unclean ?? planned;
    const canTry = cluster.options.stonithEnabled && cluster.hasFenceDevice;
    return {
      kind: 'fencing',
      time: cluster.now * 1000,
      node: node.name,
      action: cluster.options.stonithAction,
      cause: cause.kind,
      about: 'resource' in cause ? cause.resource.baseId : null,
      failure: failureBehind(result, node, cause),
      outcome: scheduled.has(node) ? 'unconfirmed' : canTry && !cluster.hasQuorum ? 'no-quorum' : 'no-fencing',
      decidedBy: cluster.dc?.name ?? null,
      ...NO_RESULT,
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

export const isAttempted = ({ outcome }: FencingEvent): boolean => outcome !== 'no-quorum' && outcome !== 'no-fencing';

/** The fencing that is open after a run, by node. One that was open before keeps its event, and so its first cause. */
export function advanceFencing(
  before: ReadonlyMap<string, FencingEvent>,
  result: SchedulerResult,
): Map<string, FencingEvent> {
  const open = new Map<string, FencingEvent>();
  for (const event of fencingsOf(result)) {
    const earlier = before.get(event.node);
    // A lost node's controller may be missed a moment before the node is.
    if (earlier?.cause === 'controller-lost' && event.cause === 'left-cluster' && event.time - earlier.time <= 2_000)
      earlier.cause = event.cause;
    open.set(event.node, earlier && (isAttempted(earlier) || !isAttempted(event)) ? earlier : event);
  }
  for (const [name, event] of before) {
    if (open.get(name) === event) continue;
    event.cleanAt ??= result.cluster.now * 1000;
    const node = result.cluster.node(name);
    if (event.outcome === 'unconfirmed') event.outcome = node?.online && node.kind !== 'guest' ? 'returned' : 'done';
  }
  return open;
}

/** Gives the events their results. Returns the fencing that no input shows, such as that of `pcs stonith fence`. */
export function addFenceResults(
  events: readonly FencingEvent[],
  failures: readonly FailureEvent[],
  facts: LogFacts,
): FencingEvent[] {
  let left = facts.fenceResults;
  const settle = (event: FencingEvent, until: number) => {
    const since = left.filter(({ node, time }) => node === event.node && time >= event.time && time <= until);
    const success = since.find(({ isOk }) => isOk);
    const own = new Set(since.filter(({ time }) => !success || time <= success.time + SAME_RESULT_MS));
    left = left.filter((result) => !own.has(result));
    applyResults(event, [...own], facts);
  };
  const endOf = ({ cleanAt }: FencingEvent) => (cleanAt ?? Number.POSITIVE_INFINITY) + SAME_RESULT_MS;
  for (const event of events.filter(isAttempted)) {
    settle(event, endOf(event));
    blameAdministrator(event, facts);
  }
  // Where the cluster cannot fence, an administrator may still confirm that the node is down.
  for (const event of events.filter((each) => !isAttempted(each))) {
    const confirmation = left.find(
      ({ node, by, time }) => node === event.node && by === 'a human' && time >= event.time,
    );
    if (confirmation && confirmation.time <= endOf(event)) settle(event, confirmation.time + SAME_RESULT_MS);
  }
  const added: FencingEvent[] = [];
  for (let first = left[0]; first; first = left[0]) {
    const event = loggedFencing(first, failures, facts);
    // An attempt may time out long after another has settled the matter.
    const isStray =
      !first.isOk &&
      event.cause === 'logged' &&
      events.some(
        ({ node, doneAt }) =>
          node === event.node && doneAt !== null && doneAt < event.time && doneAt > event.time - ATTEMPT_MS,
      );
    if (!isStray) added.push(event);
    settle(event, isStray || event.cause === 'client' ? first.time + SAME_RESULT_MS : Number.POSITIVE_INFINITY);
  }
  return added;
}

function applyResults(event: FencingEvent, results: readonly FenceResult[], facts: LogFacts): void {
  const success = results.find(({ isOk }) => isOk);
  const failed = results.filter(({ isOk }) => !isOk);
  const last = failed.at(-1);
  if (last) {
    const reports = groupBy(failed, ({ witness, daemon }) => `${witness} ${daemon}`);
    event.failedAttempts = Math.max(...[...reports.values()].map(({ length }) => length));
    const printed = facts.agentErrors.filter(({ time }) => time >= event.time && time <= last.time + 1000);
    // An agent's last error line is often only "Please use '-h' for usage".
    event.error = printed.findLast(({ text }) => !text.includes('usage'))?.text ?? last.result;
    // A later input that shows the node cleanly down outweighs logs that end early.
    if (event.outcome !== 'done') event.outcome = 'failed';
  }
  if (!success) return;
  const isConfirmed = success.by === 'a human';
  event.outcome = isConfirmed ? 'confirmed' : 'done';
  event.doneAt = success.time;
  event.by = isConfirmed ? null : success.by;
  if (!isConfirmed) event.action = success.action;
}

/** A node that is fenced by hand drops out before the fencer reports, so the scheduler takes it for lost. */
function blameAdministrator(event: FencingEvent, { fenceRequests, fenceResults }: LogFacts): void {
  const request = fenceRequests.findLast(
    ({ node, client, time }) =>
      node === event.node && client === 'stonith_admin' && time < event.time && time > event.time - ATTEMPT_MS,
  );
  if (!request || event.failure) return;
  if (fenceResults.some(({ node, time }) => node === event.node && time >= request.time && time < event.time)) return;
  Object.assign(event, { time: request.time, cause: 'client', about: request.client });
}

function loggedFencing(result: FenceResult, failures: readonly FailureEvent[], facts: LogFacts): FencingEvent {
  const { node, action, client } = result;
  const previous = facts.fenceResults.findLast((each) => each.node === node && each.time < result.time)?.time ?? 0;
  const leadsUp = (fact: { readonly node: string; readonly time: number }) =>
    fact.node === node && fact.time <= result.time && fact.time > Math.max(previous, result.time - ATTEMPT_MS);
  const request = facts.fenceRequests.find(leadsUp);
  const isManual = /^stonith/.test(request?.client ?? client);
  const reason = isManual ? undefined : facts.fenceReasons.find(leadsUp);
  const resource = /^(\S+?)(?::\d+)? failed there/.exec(reason?.reason ?? '')?.[1];
  const isCulprit = (each: FailureEvent) => (reason ? each.resource === resource : each.operation === 'stop');
  const failure = isManual ? undefined : failures.findLast((each) => leadsUp(each) && isCulprit(each));
  const isLost = reason?.reason === 'peer is no longer part of the cluster';
  return {
    kind: 'fencing',
    time: Math.max(reason?.time ?? request?.time ?? result.time, failure?.time ?? 0),
    node,
    action,
    cause: isManual ? 'client' : failure || resource ? 'resource-failed' : isLost ? 'left-cluster' : 'logged',
    about: isManual ? (request?.client ?? client) : (failure?.resource ?? resource ?? reason?.reason ?? null),
    failure: failure ?? null,
    outcome: 'unconfirmed',
    decidedBy: reason?.witness ?? null,
    ...NO_RESULT,
  };
}
