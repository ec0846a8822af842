import { failCountsOf, failuresOf } from '../../pacemaker/explain/failures';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Node, Resource } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { BanView } from './placement-view';
import { promotionScores } from './ranking';

function failureBan(cluster: Cluster, service: Resource, node: Node): BanView | undefined {
  const failed = failCountsOf(cluster, service).find((each) => each.node === node.name);
  if (!failed || failed.threshold === 0 || failed.count < failed.threshold) return undefined;

  const latest = failuresOf(cluster, service).find((each) => each.node === node.name);
  return latest && failed.count >= INFINITY
    ? { kind: 'failure', resource: latest.resource, operation: latest.operation }
    : { kind: 'threshold', resource: service.id };
}

function constraintBan({ constraints }: Cluster, service: Resource, node: Node): BanView | undefined {
  const bans = constraints.locations.filter(
    ({ resource, scores }) => resource.top === service && (scores.get(node) ?? 0) <= -INFINITY,
  );
  if (bans.length === 0) return undefined;

  return { kind: bans.every(({ role }) => role === Role.Promoted) ? 'promotion' : 'location', resource: service.id };
}

/** An agent bars a replica that may lack data by giving it the lowest promotion score. */
function agentBan(result: SchedulerResult, service: Resource, node: Node): BanView | undefined {
  if (service.kind !== 'clone' || !service.promotable) return undefined;

  const score = promotionScores(result, service).find(({ machine }) => machine === node.name);
  const isBarred = score?.terms.some(({ kind, value }) => kind === 'agent' && value <= -INFINITY);
  return isBarred ? { kind: 'promotion', resource: service.id } : undefined;
}

/** For each service that a node may not run or promote, the first reason. */
export function bansOn(result: SchedulerResult, services: readonly Resource[], node: Node): BanView[] {
  const { cluster } = result;

  return services.flatMap(
    (service) =>
      failureBan(cluster, service, node) ??
      constraintBan(cluster, service, node) ??
      agentBan(result, service, node) ??
      [],
  );
}
