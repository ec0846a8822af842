import { explainResource, explainResult, type ResourceExplanation, type RuledOut } from '../../pacemaker/explain/index';
import { releaseOf } from '../../pacemaker/release/profile';
import { runScheduler } from '../../pacemaker/scheduler/index';
import { sumOfTerms } from '../../pacemaker/scheduler/placement/terms';
import type { World } from '../../world/world';
import { byId } from '../../xml/walk';
import { type Cluster, type ClusterNode, machineOfNode, shortName } from '../facts/clusters';
import { findResources, select } from '../facts/primitives';
import { type Cause, type CauseKind, on } from './cause';

/** Pacemaker's INFINITY. */
const INFINITY = 1_000_000;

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
  const cause = (kind: CauseKind, ko: string, en: string, fix?: string): Cause => ({
    kind,
    resource: id,
    text: { ko, en },
    look: on(machine, 'pcs status --full'),
    ...(fix !== undefined && { fix: on(machine, fix) }),
  });
  switch (why.is) {
    case 'disabled': {
      const noun = select(cib, id)[0]?.class === 'stonith' ? 'stonith' : 'resource';
      const holder = why.on ?? 'rsc_defaults';
      const fix = why.on === null ? 'pcs resource defaults update target-role=' : `pcs ${noun} enable ${why.on}`;
      return cause(
        'disabled',
        `${holder}에 target-role=Stopped가 설정되어 있습니다.`,
        `${holder} has target-role=Stopped.`,
        fix,
      );
    }
    case 'stop-all':
      return cause(
        'disabled',
        '클러스터 속성 stop-all-resources가 true입니다.',
        'The cluster property stop-all-resources is true.',
        'pcs property set stop-all-resources=false',
      );
    case 'unmanaged': {
      const fix = {
        'maintenance-mode': 'pcs property set maintenance-mode=false',
        'node-maintenance': `pcs node unmaintenance ${why.on}`,
        maintenance: `pcs resource meta ${why.on} maintenance=`,
        'is-managed': `pcs resource manage ${why.on}`,
      }[why.by];
      return cause(
        'unmanaged',
        `${why.by} 설정 때문에 클러스터가 ${id} 리소스를 관리하지 않습니다.`,
        `The cluster doesn't manage ${id}, because of ${why.by}.`,
        fix,
      );
    }
    case 'no-capacity':
      return cause(
        'no-capacity',
        `${id} 리소스의 utilization을 감당할 여유가 있는 노드가 없습니다.`,
        `No node has the capacity for the utilization of ${id}.`,
      );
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
  const cause = (kind: CauseKind, ko: string, en: string, look: string, fix?: string): Cause => ({
    kind,
    resource: id,
    machine: name,
    text: { ko, en },
    look: on(machine, look),
    ...(fix !== undefined && { fix: on(machine, fix) }),
  });
  const constraints = 'pcs constraint --full';
  if (obstacle === 'standby')
    return cause(
      'standby',
      `${name} 노드가 standby 상태입니다.`,
      `${name} is in standby.`,
      'pcs status nodes',
      `pcs node unstandby ${node}`,
    );
  if (obstacle === 'maintenance')
    return cause(
      'unmanaged',
      `${name} 노드가 유지보수 모드입니다.`,
      `${name} is in maintenance mode.`,
      'pcs status nodes',
      `pcs node unmaintenance ${node}`,
    );
  if (obstacle === 'unknown-node')
    return cause(
      'banned',
      `symmetric-cluster가 false이고, ${name}에서 ${id} 리소스를 허용하는 제약 조건이 없습니다.`,
      `symmetric-cluster is false, and no constraint allows ${id} on ${name}.`,
      constraints,
    );
  if (term?.kind === 'ticket')
    return cause(
      'ticket',
      `${id} 리소스에 필요한 티켓이 이 사이트에 부여되지 않았습니다.`,
      `${id} needs a ticket that this site doesn't have.`,
      'crm_ticket --info',
    );
  if (!term?.from || (term.kind !== 'location' && term.kind !== 'colocation')) return undefined;
  // A ban may be part of the design, unless `pcs resource move` or `ban` left it behind.
  const isMistake = mustBeAllowed || term.from.startsWith('cli-');
  // A positive colocation only passes on that another resource isn't there.
  const isFollowing = term.kind === 'colocation' && !byId(cib, term.from)?.attributes.score?.startsWith('-');
  const removal = `pcs constraint remove ${term.from}`;
  const ban = cause(
    isFollowing ? 'colocated' : 'banned',
    `제약 조건 ${term.from} 때문에 ${id} 리소스는 ${name}에서 실행될 수 없습니다.`,
    `The constraint ${term.from} keeps ${id} off ${name}.`,
    constraints,
    isMistake ? removal : undefined,
  );
  return { ...ban, subject: term.from, commands: [on(machine, removal)] };
}
