import type { Element } from '../../world/xml';
import { agentName } from '../display/agent-name';
import { COURSE } from '../release/course';
import type { Release } from '../release/types';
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
 * Runs the scheduler on a CIB at `now` (Unix ms) and explains one resource. A cloned primitive is explained as its
 * clone. Returns null if there is no such resource.
 */
export function explainResource(
  cib: Element,
  now: number,
  id: string,
  release: Release = COURSE,
): ResourceExplanation | null {
  return explainResult(runScheduler(cib, now, { isDaemon: true, release }), id);
}

/** Like `explainResource`, but uses an existing scheduler result. */
export function explainResult(result: SchedulerResult, id: string): ResourceExplanation | null {
  const { cluster } = result;
  const resource = findNamed(cluster, id);
  if (!resource) return null;
  // A group is placed wherever its first member is placed.
  const leader = resource.kind === 'group' ? (resource.children[0] ?? resource) : resource;
  const parents: string[] = [];
  for (let at = resource.parent; at; at = at.parent) parents.unshift(at.id);
  // A clone's agent and members are taken from its first instance.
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

/** Finds a resource by id. The id of a cloned primitive or group resolves to the clone. */
function findNamed(cluster: Cluster, id: string): Resource | null {
  const found = cluster.resource(id) ?? cluster.instancesOf(id)[0] ?? null;
  return found?.top.kind === 'clone' ? found.top : found;
}
