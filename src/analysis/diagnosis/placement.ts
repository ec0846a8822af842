import { explainResource, explainResult, type ResourceExplanation, type RuledOut } from '../../pacemaker/explain/index';
import { releaseOf } from '../../pacemaker/release/profile';
import { runScheduler } from '../../pacemaker/scheduler/index';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { sumOfTerms } from '../../pacemaker/scheduler/placement/terms';
import type { World } from '../../world/world';
import { byId } from '../../xml/walk';
import { banned, inMaintenance, inStandby, unmanaged, wrongProperty } from '../causes/catalog';
import { type Cluster, type ClusterNode, machineOfNode, shortName } from '../facts/clusters';
import { findResources, select } from '../facts/primitives';
import { type Cause, type CauseKind, causeOn, type Description, on } from './cause';

export const explain = (world: World, { cib }: Cluster, id: string): ResourceExplanation | null =>
  explainResource(cib, world.epoch + world.now, id, releaseOf(world));

/** The settings and constraints that keep a resource off a node or, without one, off every node. */
export function placementCauses(world: World, cluster: Cluster, id: string, node?: ClusterNode): Cause[] {
  const explanation = explain(world, cluster, id);
  if (!explanation) return [];
  const general = settingCause(cluster, explanation);
  if (general) return [general];
  const scores = explanation.scores.filter((each) => !node || each.node === node.name);
  return scores.flatMap(({ node: name, obstacle, terms, score }) => {
    const bans = terms.filter(({ value }) => value <= -INFINITY);
    const against = bans.length > 0 || (score ?? 0) >= 0 ? bans : terms.filter(({ value }) => value < 0);
    return [null, ...against].flatMap(
      (term) => nodeCause(cluster, id, { node: name, obstacle: term ? null : obstacle, term }) ?? [],
    );
  });
}

/**
 * What forbids the cluster to move a resource to a node: location constraints, standby, and the settings that stop it or
 * leave it unmanaged. Colocations don't count, because they only tie it to where another resource is at the moment.
 */
export function restrictionCauses(world: World, selector: string, machine: string): Cause[] {
  const { cluster, primitives = [] } = findResources(world, selector) ?? {};
  const node = cluster?.nodes.find((each) => each.machine === machineOfNode(world, machine));
  if (!cluster || !node) return [];
  const result = runScheduler(cluster.cib, world.epoch + world.now, { isDaemon: true, release: releaseOf(world) });
  return primitives.flatMap(({ id }) => {
    const explanation = explainResult(result, id);
    const score = explanation?.scores.find((each) => each.node === node.name);
    if (!explanation || !score) return [];
    const general = settingCause(cluster, explanation);
    if (general) return [general];
    const locations = score.terms.filter(({ kind }) => kind === 'location');
    const bans = sumOfTerms(locations) < 0 ? locations.filter(({ value }) => value < 0) : [];
    return [
      nodeCause(cluster, id, { node: node.name, obstacle: score.obstacle, term: null }) ?? [],
      ...bans.map((term) => nodeCause(cluster, id, { node: node.name, obstacle: null, term }, true) ?? []),
    ].flat();
  });
}

function settingCause({ machine, cib }: Cluster, { id, outcome: { why } }: ResourceExplanation): Cause | undefined {
  const cause = (kind: CauseKind, description: Omit<Description, 'kind' | 'look'>) =>
    causeOn(machine, { kind, resource: id, look: 'pcs status --full', ...description });
  switch (why.is) {
    case 'disabled': {
      const noun = select(cib, id)[0]?.class === 'stonith' ? 'stonith' : 'resource';
      const subject = why.on ?? 'rsc_defaults';
      return cause('disabled', {
        subject,
        ko: `${subject}에 target-role=Stopped가 설정되어 있습니다.`,
        en: `${subject} has target-role=Stopped.`,
        fix: why.on === null ? 'pcs resource defaults update target-role=' : `pcs ${noun} enable ${why.on}`,
      });
    }
    case 'stop-all':
      return cause('disabled', { subject: 'stop-all-resources', ...wrongProperty('stop-all-resources', true) });
    case 'unmanaged':
      return cause('unmanaged', unmanaged(id, why));
    case 'no-capacity':
      return cause('no-capacity', {
        ko: `${id} 리소스의 utilization을 감당할 여유가 있는 노드가 없습니다.`,
        en: `No node has the capacity for the utilization of ${id}.`,
      });
    default:
      return undefined;
  }
}

function nodeCause(
  { machine, nodes, cib }: Cluster,
  id: string,
  { node, obstacle, term }: RuledOut,
  mustBeAllowed = false,
): Cause | undefined {
  const name = nodes.find((each) => each.name === node)?.machine.name ?? shortName(node);
  const cause = (kind: CauseKind, look: string, description: Omit<Description, 'kind' | 'look'>) =>
    causeOn(machine, { kind, resource: id, machine: name, look, ...description });
  const [constraints, states] = ['pcs constraint --full', 'pcs status nodes'];
  if (obstacle === 'standby') return cause('standby', states, { subject: name, ...inStandby(name, [node]) });
  if (obstacle === 'maintenance') return cause('unmanaged', states, { subject: name, ...inMaintenance(name, [node]) });
  if (obstacle === 'unknown-node')
    return cause('banned', constraints, {
      ko: `symmetric-cluster가 false이고, ${name}에서 ${id} 리소스를 허용하는 제약 조건이 없습니다.`,
      en: `symmetric-cluster is false, and no constraint allows ${id} on ${name}.`,
    });
  if (term?.kind === 'ticket')
    return cause('ticket', 'crm_ticket --info', {
      machines: nodes.map((each) => each.machine.name),
      ko: `${id} 리소스에 필요한 티켓이 이 사이트에 부여되지 않았습니다.`,
      en: `${id} needs a ticket that this site doesn't have.`,
    });
  if (!term?.from || (term.kind !== 'location' && term.kind !== 'colocation')) return undefined;
  // A ban may be part of the design, unless `pcs resource move` or `ban` left it behind.
  const isMistake = mustBeAllowed || term.from.startsWith('cli-');
  // A positive colocation only passes on that another resource isn't there.
  const isFollowing = term.kind === 'colocation' && !byId(cib, term.from)?.attributes.score?.startsWith('-');
  const { fix, ...text } = banned(term.from, id, name);
  const ban = { ...text, subject: term.from, commands: [on(machine, fix)], ...(isMistake && { fix }) };
  return cause(isFollowing ? 'colocated' : 'banned', constraints, ban);
}
