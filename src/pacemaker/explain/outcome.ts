/** Determines where a resource runs and why, or why it does not run. */

import type { SchedulerResult } from '../scheduler/index';
import type { Cluster } from '../scheduler/model/cluster';
import { Exit } from '../scheduler/model/history';
import type { Primitive, Resource } from '../scheduler/model/resource';
import { Role } from '../scheduler/model/role';
import { INFINITY } from '../scheduler/model/score';
import { primitivesOf, recordedName } from '../scheduler/model/tree';
import type { ScoreTerm } from '../scheduler/placement/terms';
import { fencingsOf, restartOf, whyBlocked } from './actions';
import type { NodeScore, Outcome, RuledOut, Why } from './explanation';
import { failCountsOf, failuresOf } from './failures';
import { choiceOf, nodeScores, promotionScore, ruledOutOf, sameTerm } from './scores';

const isActive = ({ status }: Primitive): boolean => status.activeOn.length > 0;

export function outcomeOf(result: SchedulerResult, resource: Resource): Outcome {
  const { cluster, plan } = result;
  const primitives = primitivesOf(resource);
  const [first] = primitives;
  if (!first) return outcome(result, resource, [], { is: 'unknown', reason: null });
  if (resource.kind === 'clone' || resource.kind === 'bundle') {
    const instances = primitives.filter((each) => plan.target(each).node || isActive(each));
    if (instances.length > 0 && !whyUnmanaged(cluster, first))
      return outcome(result, resource, instances, whyOfClone(result, resource, instances));
    return outcome(result, resource, [first], whyOf(result, first, resource));
  }
  const about =
    primitives.find(({ blocked, status }) => blocked || status.failed) ??
    primitives.find((member) => !isActive(member) || !plan.target(member).node) ??
    first;
  return outcome(result, about, [about], whyOf(result, about, about));
}

function outcome(result: SchedulerResult, about: Resource, primitives: readonly Primitive[], why: Why): Outcome {
  const statuses = primitives.map(({ status }) => status);
  return {
    about: recordedName(about),
    running: [...new Set(statuses.flatMap(({ activeOn }) => activeOn.map(({ name }) => name)))],
    promoted: statuses.some(({ role }) => role === Role.Promoted),
    next: primitives.flatMap((each) => result.plan.target(each).node?.name ?? [])[0] ?? null,
    pending: statuses.flatMap(({ pending }) => pending?.entry.task ?? [])[0] ?? null,
    failed: statuses.some(({ failed }) => failed),
    why,
    restart: restartOf(result, primitives),
    fencings: fencingsOf(result, primitives),
  };
}

function whyOf(result: SchedulerResult, resource: Primitive, owner: Resource): Why {
  const { cluster, plan } = result;
  const disabled = disabledBy(resource);
  if (disabled && !isActive(resource)) return disabled;
  const overriding = whyUnmanaged(cluster, resource) ?? disabled;
  if (overriding) return overriding;
  if (cluster.options.stopAllResources) return { is: 'stop-all' };
  if (resource.status.roleLimit === Role.Stopped)
    return { is: 'stopped-by-failure', failure: failuresOf(cluster, resource)[0] ?? null };
  const scores = nodeScores(result, resource);
  const { node } = result.placement.of(resource);
  if (!node) return whyNowhere(cluster, owner, scores);
  const start = plan.find(resource, 'start');
  if (start?.blocked.holds) return whyBlocked(result, start);
  const { parent } = resource;
  const before = parent?.kind === 'group' && parent.colocated && parent.children[parent.children.indexOf(resource) - 1];
  if (before) return { is: 'member', node: node.name, before: recordedName(before), group: recordedName(parent) };
  return { is: 'placed', choice: choiceOf(node, scores) };
}

/** The reason, if any, that the cluster leaves a resource alone regardless of its other settings. */
function whyUnmanaged(cluster: Cluster, resource: Primitive): Why | null {
  const { unmanaged, status } = resource;
  if (resource.orphan && resource.parent === null) return { is: 'orphan' };
  if (resource.blocked) return { is: 'blocked', failure: failuresOf(cluster, resource)[0] ?? null };
  if (cluster.options.maintenanceMode) return { is: 'unmanaged', by: 'maintenance-mode', on: '' };
  if (cluster.options.stonithEnabled && !cluster.hasFenceDevice) return { is: 'no-fencing' };
  if (unmanaged === 'node-maintenance')
    return { is: 'unmanaged', by: unmanaged, on: status.activeOn.find(({ maintenance }) => maintenance)?.name ?? '' };
  if (unmanaged !== 'maintenance' && unmanaged !== 'is-managed') return null;
  return { is: 'unmanaged', by: unmanaged, on: recordedName(ancestorSetting(resource, unmanaged) ?? resource) };
}

/** The resource, or its nearest ancestor, that sets this meta attribute in its own configuration. */
function ancestorSetting(resource: Resource, name: string): Resource | null {
  for (let at: Resource | null = resource; at; at = at.parent) {
    const sets = at.xml.children.filter((child) => child.name === 'meta_attributes');
    if (sets.some((set) => set.children.some((pair) => pair.attributes.name === name))) return at;
  }
  return null;
}

function disabledBy(resource: Resource): Why | null {
  if (resource.targetRole !== Role.Stopped) return null;
  const holder = ancestorSetting(resource, 'target-role');
  return { is: 'disabled', on: holder && recordedName(holder) };
}

function whyNowhere(cluster: Cluster, owner: Resource, scores: readonly NodeScore[]): Why {
  const ruledOut = ruledOutOf(scores);
  const terms = ruledOut.filter(({ obstacle }) => obstacle === null).map(({ term }) => term);
  const [term] = terms;
  if (terms.length === 0) return { is: 'no-node', ruledOut };
  if (terms.some((each) => each?.kind === 'utilization')) return { is: 'no-capacity' };
  if (!term || !terms.every((each) => each && sameKind(each, term))) return { is: 'ruled-out', ruledOut };
  switch (term.kind) {
    case 'failures':
    case 'failed-operation':
      return { is: 'failures', counts: failCountsOf(cluster, owner), ruledOut };
    case 'hard-failure': {
      const failures = failuresOf(cluster, owner);
      return {
        is: 'hard-failure',
        failure: failures.find(({ rc }) => rc === Exit.NotConfigured) ?? failures[0] ?? null,
      };
    }
    case 'colocation':
    case 'group':
      if (term.other === null || !terms.every((each) => each && sameTerm(each, term)))
        return { is: 'ruled-out', ruledOut };
      return { is: 'without-primary', other: term.other, constraint: term.from };
    default:
      return { is: 'banned', term, ruledOut };
  }
}

const sameKind = (a: ScoreTerm, b: ScoreTerm): boolean =>
  a.kind === b.kind || (FAILURES.includes(a.kind) && FAILURES.includes(b.kind));
const FAILURES: readonly ScoreTerm['kind'][] = ['failures', 'failed-operation'];

function whyOfClone(result: SchedulerResult, clone: Resource, instances: readonly Primitive[]): Why {
  const nodes = new Map<string, boolean>();
  for (const { node, role } of instances.map((each) => result.plan.target(each)))
    if (node) nodes.set(node.name, nodes.get(node.name) === true || role === Role.Promoted);
  const idle = nodeScores(result, clone)
    .filter(({ node }) => !nodes.has(node))
    .map(({ node, obstacle, terms, score }): RuledOut => {
      const term = score !== null && score < 0 ? (terms.find(({ value }) => value <= -INFINITY) ?? null) : null;
      return { node, obstacle, term };
    });
  const promoted = clone.children.find((child) =>
    primitivesOf(child).some((each) => result.plan.target(each).role === Role.Promoted),
  );
  return {
    is: 'clone',
    instances: [...nodes].map(([node, promoted]) => ({ node, promoted })),
    most: clone.kind === 'clone' ? clone.cloneMax : nodes.size,
    idle,
    promotion: promoted ? promotionScore(result, promoted) : null,
  };
}
