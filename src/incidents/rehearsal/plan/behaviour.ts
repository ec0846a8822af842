/** What the stand-ins learn from a CIB about the agents that they play. */

import { connectivityAttribute, USUAL_SCORES } from '../../../agents/stand-ins/attributes';
import { isSelfContained } from '../../../agents/stand-ins/choice';
import { setEntry } from '../../../kernel/records';
import { nodeStateOf } from '../../../pacemaker/cib/status';
import { agentName } from '../../../pacemaker/display/agent-name';
import { hostMapIn } from '../../../pacemaker/fencer/hosts';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { Execution } from '../../../pacemaker/scheduler/model/history';
import type { Node, Primitive } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { parseScore } from '../../../pacemaker/scheduler/model/score';
import { isPromotable } from '../../../pacemaker/scheduler/model/tree';
import { isFenceParameter } from '../../../pacemaker/scheduler/state/status/digests';
import type { PromotionScores, RecordedBehaviour } from '../../../world/rehearsal';
import type { Element } from '../../../world/xml';
import { childNamed, walk } from '../../../xml/walk';
import { replicatedDatabase } from './database';

const primitivesIn = ({ all }: Cluster) => all.filter((each): each is Primitive => each.kind === 'primitive');

/** The primitives that stand-ins play, by the full name of their agent. Dummy can't be promoted, so it may be among them. */
export function playedAgents(cluster: Cluster): [agent: string, primitives: [Primitive, ...Primitive[]]][] {
  const database = replicatedDatabase(cluster)?.baseId;
  const others = primitivesIn(cluster).filter(({ baseId }) => baseId !== database);
  return [...Map.groupBy(others, ({ agent }) => agentName(agent))].filter(
    ([, primitives]) => !isSelfContained(primitives[0].agent) || primitives.some(isPromotable),
  );
}

export function parameterNames(cluster: Cluster, primitives: readonly Primitive[]): string[] {
  const names = primitives.flatMap((primitive) => [...cluster.parameters(primitive, null).keys()]);
  return [...new Set(names)].filter((name) => !isFenceParameter(name));
}

export const measuredAttribute = (cluster: Cluster, primitive: Primitive): string | undefined =>
  connectivityAttribute(primitive.agent.type, (name) => cluster.parameters(primitive, null).get(name));

export function behavioursOf(cluster: Cluster): Record<string, RecordedBehaviour> {
  const played = playedAgents(cluster).flatMap(([, primitives]) => primitives);
  return Object.fromEntries(
    [...Map.groupBy(played, ({ baseId }) => baseId)].map(([id, instances]) => {
      const [first] = instances;
      const measured = measuredAttribute(cluster, first);
      const readings = cluster.nodes.flatMap(({ name, attributes }) => {
        const value = attributes.get(measured ?? '');
        return value === undefined ? [] : [[name, value]];
      });
      const plugs = [...hostMapIn(cluster.parameters(first, null).get('pcmk_host_map'))].flatMap(([node, plug]) =>
        cluster.node(node) ? [[plug, node]] : [],
      );
      const behaviour: RecordedBehaviour = {
        durations: durationsOf(cluster, instances),
        ...(isPromotable(first) && { scores: scoresOf(cluster, instances) }),
        ...(measured !== undefined && { readings: Object.fromEntries(readings) }),
        ...(plugs.length > 0 && { plugs: Object.fromEntries(plugs.reverse()) }),
      };
      return [id, behaviour];
    }),
  );
}

/** The longest successful run of each action that fits into its present timeout. */
function durationsOf(cluster: Cluster, instances: readonly Primitive[]): RecordedBehaviour['durations'] {
  const durations = new Map<string, number>();
  for (const { resource, node, entries } of instances.flatMap(({ status }) => status.histories))
    for (const { task, exit, execution, xml } of entries) {
      const ms = Math.round(Number(xml.attributes['exec-time']));
      if (task === 'monitor' || exit !== 0 || execution !== Execution.Done || !(ms > (durations.get(task) ?? 0)))
        continue;
      if (ms < cluster.operation(resource, task, 0, node).timeoutMs) durations.set(task, ms);
    }
  return Object.fromEntries(durations);
}

function scoresOf({ nodes }: Cluster, instances: readonly [Primitive, ...Primitive[]]): PromotionScores | null {
  const histories = instances.flatMap(({ status }) => status.histories);
  const recorded = nodes.flatMap((node) => {
    const own = histories.filter((history) => history.node === node);
    const names = [...own.map(({ id }) => id), instances[0].baseId, ...instances.map(({ id }) => id)];
    const [text] = names.flatMap((name) => node.attributes.get(`master-${name}`) ?? []);
    const isPromoted = own.some(({ role }) => role === Role.Promoted);
    return text === undefined ? [] : { node: node.name, score: parseScore(text), isPromoted };
  });
  const positive = recorded.filter(({ score }) => score > 0);
  if (recorded.length === 0) return histories.some(({ role }) => role > Role.Stopped) ? null : USUAL_SCORES;
  const promoted = Math.max(1, ...positive.map(({ score }) => score));
  const others = positive.filter(({ isPromoted }) => !isPromoted).map(({ score }) => score);
  const unpromoted = others.length > 0 ? Math.min(...others) : Math.ceil(promoted / 2);
  const own = recorded.map(({ node, score, isPromoted }) => [node, isPromoted ? Math.min(score, unpromoted) : score]);
  return { promoted, unpromoted, nodes: Object.fromEntries(own) };
}

export function transientAttributes(cib: Element, node: string): [name: string, value: string][] {
  const state = nodeStateOf(cib, node);
  const section = state && childNamed(state, 'transient_attributes');
  return [...(section ? walk(section) : [])].flatMap(({ name, attributes }) =>
    name === 'nvpair' && attributes.name !== undefined ? [[attributes.name, attributes.value ?? '']] : [],
  );
}

/** Those that Pacemaker or an administrator sets. */
const NOT_OF_AGENTS = /^(#(?!health)|(fail-count|last-failure|master|opa)-|(shutdown|terminate|standby|maintenance)$)/;

/** The transient attributes of a node that no stand-in derives by itself. */
export function agentAttributesOf(cluster: Cluster, node: Node): Record<string, string> {
  const derived = primitivesIn(cluster).map((each) =>
    each.agent.type === 'attribute' ? cluster.parameters(each, null).get('name') : measuredAttribute(cluster, each),
  );
  const database = replicatedDatabase(cluster)?.baseId;
  if (database)
    derived.push(...['status', 'xlog-loc', 'master-baseline', 'receiver-status'].map((name) => `${database}-${name}`));
  const attributes: Record<string, string> = {};
  for (const [name, value] of transientAttributes(cluster.cib, node.name))
    if (!NOT_OF_AGENTS.test(name) && !derived.includes(name)) setEntry(attributes, name, value);
  return attributes;
}
