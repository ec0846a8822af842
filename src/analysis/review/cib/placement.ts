/** Rules about whether a service has nodes to run on. */

import type { Node, Resource } from '../../../pacemaker/scheduler/model/resource';
import { primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import { admit } from '../commands';
import { aboutNodes, listed, type Rule } from '../rule';
import { allowedNodes, allows, bansOn, locationsOf } from './allowed-nodes';
import { isChangeable } from './attributes';
import { type Configuration, idsOf, isObserver, namesOf } from './configuration';
import { TEMPORARY_BAN } from './leftovers';

const SOURCE = 'Pacemaker Explained, Resource Constraints: Deciding Which Nodes a Resource Can Run On';

const topsOf = ({ services }: Configuration): Resource[] => [
  ...new Set(services.filter((each) => !isObserver(each) && each.top.kind !== 'bundle').map(({ top }) => top)),
];

const about = (top: Resource) => ({ subject: top.baseId, resources: idsOf([top, ...primitivesOf(top)]) });

/** Where a resource may run by design, and the settings that exclude the other nodes. Temporary bans have their own rule. */
function designOf(configuration: Configuration, top: Resource): { nodes: Node[]; why: string; fix?: string } {
  const { nodes, options } = configuration.cluster;
  const lasting = locationsOf(configuration, top).filter(({ source }) => !TEMPORARY_BAN.test(source));
  const fixed = lasting.filter((each) => !isChangeable(configuration, each));
  // In an opt-in cluster, a rule that doesn't hold now may admit any node later.
  if (!options.symmetricCluster && fixed.length < lasting.length) return { nodes: [...nodes], why: '' };
  const exclusive = fixed.filter(({ discovery }) => discovery === 'exclusive').map(({ source }) => source);
  const bans = [...exclusive, ...nodes.flatMap((node) => bansOn(fixed, node))];
  return {
    nodes: nodes.filter((node) => allows(configuration, fixed, node)),
    why: listed([...(options.symmetricCluster ? [] : ['symmetric-cluster=false']), ...bans]),
    fix: admit(configuration, top.baseId, bans, namesOf(nodes.filter((node) => !allows(configuration, fixed, node)))),
  };
}

/** What one instance of a resource needs of each kind of capacity. */
function demandOf(top: Resource): Map<string, number> {
  const demand = new Map<string, number>();
  for (const { utilization } of primitivesOf(top).filter(({ instance }) => !instance))
    for (const [name, amount] of utilization) demand.set(name, (demand.get(name) ?? 0) + amount);
  return demand;
}

export const PLACEMENT_RULES = {
  'nowhere-to-run': {
    reason: {
      ko: '허용된 노드가 없는 리소스는 시작되지 않습니다.',
      en: 'A resource without an allowed node never starts.',
    },
    source: SOURCE,
    cure: {
      ko: '금지를 지우거나, 옵트인 클러스터라면 `pcs constraint location` 명령으로 노드를 허용합니다.',
      en: 'Remove the bans or, in an opt-in cluster, allow nodes with `pcs constraint location`.',
    },
    check: (configuration) =>
      topsOf(configuration).flatMap((top) => {
        const { nodes, why, fix } = designOf(configuration, top);
        if (nodes.length > 0 || why === '') return [];
        return {
          ...about(top),
          fix,
          ko: `${top.baseId} 리소스가 허용된 노드가 없습니다(${why}).`,
          en: `${top.baseId} is allowed on no node (${why}).`,
        };
      }),
  },
  'no-failover': {
    reason: {
      ko: '그 노드가 멈추면 서비스를 넘겨받을 노드가 없습니다.',
      en: 'If that node fails, no other may take the service over.',
    },
    source: SOURCE,
    cure: {
      ko: '노드를 하나 더 허용합니다. 선호하는 노드는 금지 대신 유한한 양수 점수로 나타냅니다.',
      en: 'Allow a second node. Express a preference with a finite positive score, not with bans.',
    },
    check: (configuration) =>
      topsOf(configuration).flatMap((top) => {
        const { nodes, why, fix } = designOf(configuration, top);
        const [only] = nodes;
        // What is tied to a remote or guest node belongs to that machine.
        if (only?.kind !== 'cluster' || nodes.length > 1 || configuration.members.length < 2) return [];
        return {
          ...about(top),
          fix,
          machines: namesOf(configuration.members.filter((node) => node !== only)),
          ko: `${top.baseId} 리소스는 ${only.name}에서만 실행될 수 있습니다(${why}).`,
          en: `${top.baseId} is allowed only on ${only.name} (${why}).`,
        };
      }),
  },
  'no-capacity': {
    reason: {
      ko: '용량이 모자라는 노드에는 다른 노드가 모두 멈춰도 리소스를 배치하지 않습니다.',
      en: 'A node with too little capacity never gets the resource, even if it is the last one.',
    },
    source: 'Pacemaker Explained, Utilization and Placement Strategy: Limitations and Workarounds',
    cure: {
      ko: '`pcs node utilization` 명령으로 적어도 두 노드에 충분한 용량을 지정합니다.',
      en: 'Give at least two nodes enough capacity with `pcs node utilization`.',
    },
    check: (configuration) =>
      (configuration.cluster.options.placementStrategy === 'default' ? [] : topsOf(configuration)).flatMap((top) => {
        const demand = [...demandOf(top)];
        const lacks = ({ capacity }: Node) => demand.filter(([name, amount]) => amount > (capacity.get(name) ?? 0));
        const allowed = allowedNodes(configuration, top);
        const small = allowed.filter((node) => lacks(node).length > 0);
        if (allowed.length - small.length >= 2) return [];
        const assignment = (pair: [string, number]) => pair.join('=');
        const needs = listed(small.flatMap(lacks).map(assignment));
        return aboutNodes(small, (names) => ({
          ...about(top),
          fix: small.map((node) => `pcs node utilization ${node.name} ${lacks(node).map(assignment).join(' ')}`),
          ko: `${names} 노드의 용량이 ${top.baseId} 리소스의 utilization(${needs})보다 작습니다.`,
          en: `The utilization of ${top.baseId} (${needs}) exceeds the capacity of ${names}.`,
        }));
      }),
  },
} satisfies Record<string, Rule<Configuration>>;
