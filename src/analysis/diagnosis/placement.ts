import { explainResult, type NodeScore, type ResourceExplanation } from '../../pacemaker/explain/index';
import { releaseOf } from '../../pacemaker/release/profile';
import { runScheduler, type SchedulerResult } from '../../pacemaker/scheduler/index';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import { byId } from '../../xml/walk';
import {
  banned,
  inMaintenance,
  inStandby,
  isInStandby,
  MANUAL_CONSTRAINT,
  unmanaged,
  wrongProperty,
} from '../causes/catalog';
import { type Cluster, type ClusterNode, machineOfNode, shortName } from '../facts/clusters';
import { findResources, select } from '../facts/primitives';
import { isTestBan } from '../facts/test-ban';
import { bansAmong } from '../review/cib/allowed-nodes';
import { type Cause, type CauseKind, causeOn, type Description, on } from './cause';

const schedule = (world: World, { cib }: Cluster) =>
  runScheduler(cib, world.epoch + world.now, { isDaemon: true, release: releaseOf(world) });

export const explain = (world: World, cluster: Cluster, id: string) => explainResult(schedule(world, cluster), id);

/** The settings and constraints that keep a resource off a node or, without one, off every node. */
export const placementCauses = (world: World, cluster: Cluster, id: string, node?: ClusterNode): Cause[] =>
  causesOf({ cluster, result: schedule(world, cluster), id, isMove: false }, node);

/**
 * What forbids the cluster to move a resource to a node: location constraints, standby, and the settings that stop it or
 * leave it unmanaged. Colocations don't count, because they only tie it to where another resource is at the moment.
 */
export function restrictionCauses(world: World, selector: string, machine: string): Cause[] {
  const { cluster, primitives = [] } = findResources(world, selector) ?? {};
  const node = cluster?.nodes.find((each) => each.machine === machineOfNode(world, machine));
  if (!cluster || !node) return [];
  const result = schedule(world, cluster);
  return primitives.flatMap(({ id }) => causesOf({ cluster, result, id, isMove: true }, node));
}

type Question = { cluster: Cluster; result: SchedulerResult; id: string; isMove: boolean };

function causesOf(question: Question, node?: ClusterNode): Cause[] {
  const explanation = explainResult(question.result, question.id);
  if (!explanation) return [];
  const general = settingCause(question.cluster, explanation);
  const scores = explanation.scores.filter((each) => !node || each.node === node.name);
  return general ? [general] : scores.flatMap((score) => [...nodeCauses(question, score)]);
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

function* nodeCauses({ cluster, result, id, isMove }: Question, { node, obstacle, terms }: NodeScore): Iterable<Cause> {
  const { machine, nodes, cib } = cluster;
  const name = nodes.find((each) => each.name === node)?.machine.name ?? shortName(node);
  const cause = (kind: CauseKind, look: string, description: Omit<Description, 'kind' | 'look'>) =>
    causeOn(machine, { kind, resource: id, machine: name, look, ...description });
  const [constraints, states] = ['pcs constraint --full', 'pcs status nodes'];
  // A standby that `on-fail` has imposed ends only with the failure's cleanup.
  const cleanup = obstacle === 'standby-on-fail' && { fix: `crm_resource --cleanup --node ${node}` };
  if (result.cluster.nodes.some((each) => each.name === node && each.online && isInStandby(each)))
    yield cause('standby', states, { subject: name, ...inStandby(name, [node]), ...cleanup });
  if (obstacle === 'maintenance') yield cause('unmanaged', states, { subject: name, ...inMaintenance(name, [node]) });
  if (obstacle === 'unknown-node')
    yield cause('banned', constraints, {
      ko: `symmetric-cluster가 false이고, ${name}에서 ${id} 리소스를 허용하는 제약 조건이 없습니다.`,
      en: `symmetric-cluster is false, and no constraint allows ${id} on ${name}.`,
    });
  const decisive = terms.filter(({ kind, value }) => (isMove ? kind === 'location' : value <= -INFINITY));
  for (const { kind, from } of bansAmong(isMove || decisive.length > 0 ? decisive : terms)) {
    if (kind === 'ticket')
      yield cause('ticket', 'crm_ticket --info', {
        machines: nodes.map((each) => each.machine.name),
        ko: `${id} 리소스에 필요한 티켓이 이 사이트에 부여되지 않았습니다.`,
        en: `${id} needs a ticket that this site doesn't have.`,
      });
    if (!from || isTestBan(from) || (kind !== 'location' && kind !== 'colocation')) continue;
    // Any other ban may be part of the design.
    const isMistake = isMove || MANUAL_CONSTRAINT.test(from);
    // A positive colocation only passes on that another resource isn't there.
    const isFollowing = kind === 'colocation' && !byId(cib, from)?.attributes.score?.startsWith('-');
    const { fix, ...text } = banned(from, id, name);
    const ban = { ...text, subject: from, commands: [on(machine, fix)], ...(isMistake && { fix }) };
    yield cause(isFollowing ? 'colocated' : 'banned', constraints, ban);
  }
}
