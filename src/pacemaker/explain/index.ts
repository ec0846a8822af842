import type { Element } from '../../world/xml';
import { agentName } from '../display/agent-name';
import { runScheduler, type SchedulerResult } from '../scheduler/index';
import type { Cluster } from '../scheduler/model/cluster';
import type { Resource } from '../scheduler/model/resource';
import { primitivesOf } from '../scheduler/model/tree';
import { plannedFor } from './actions';
import { constraintsOf } from './constraints';
import type { ResourceExplanation } from './explanation';
import { failCountsOf, failuresOf } from './failures';
import { outcomeOf } from './outcome';
import { nodeScores, promotionScore } from './scores';

export type * from './explanation';

/**
 * Explains a resource of a CIB at a moment (unix milliseconds), from one run of the scheduler. A clone's primitive is
 * explained as its clone. Null when the CIB has no such resource.
 */
export function explainResource(cib: Element, now: number, id: string): ResourceExplanation | null {
  return explainResult(runScheduler(cib, now, { isDaemon: true }), id);
}

/** As `explainResource`, from a run that has been made already. */
export function explainResult(result: SchedulerResult, id: string): ResourceExplanation | null {
  const { cluster } = result;
  const resource = findNamed(cluster, id);
  if (!resource) return null;
  // A group goes where its first member goes.
  const leader = resource.kind === 'group' ? (resource.children[0] ?? resource) : resource;
  const parents: string[] = [];
  for (let at = resource.parent; at; at = at.parent) parents.unshift(at.id);
  // A clone is described by what it is made from.
  const model = resource.kind === 'clone' ? resource.children[0] : resource;
  return {
    id: resource.id,
    variant: resource.kind,
    agent: model?.kind === 'primitive' ? agentName(model.agent) : null,
    parents,
    parts: model?.children.map(({ baseId }) => baseId) ?? [],
    primitives: [...new Set(primitivesOf(resource).map(({ baseId }) => baseId))],
    outcome: outcomeOf(result, resource),
    scoresOf: leader.id,
    scores: nodeScores(result, leader),
    promotion: resource.children.flatMap((child) => promotionScore(result, child) ?? []),
    constraints: constraintsOf(cluster, resource),
    failures: failuresOf(cluster, resource),
    failCounts: failCountsOf(cluster, resource),
    planned: plannedFor(result, resource),
  };
}

/** By its id; the primitive or group inside a clone stands for the clone. */
function findNamed(cluster: Cluster, id: string): Resource | null {
  const found = cluster.resource(id) ?? cluster.instancesOf(id)[0] ?? null;
  return found?.top.kind === 'clone' ? found.top : found;
}
