/** Rules about node attributes that decide where resources run. */

import { entryOf } from '../../../kernel/records';
import type { Location } from '../../../pacemaker/scheduler/model/constraints';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { addScores, INFINITY, parseScore } from '../../../pacemaker/scheduler/model/score';
import { primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Element } from '../../../world/xml';
import { byId, childNamed, descendant, walk } from '../../../xml/walk';
import { about, bySubject, listed, type Observation, type Rule } from '../rule';
import { type Configuration, idsOf, ofType, parameterOf } from './configuration';

const SOURCE = 'Pacemaker Administration, Moving Resources: Moving Resources Due to Connectivity Changes';

/** Attributes that Pacemaker keeps itself, and patterns. */
const BUILT_IN = /^(#|fail-count-|last-failure-|master-|standby$|maintenance$)|%\d/;

/** Agents that write no node attribute, or only the one that `attributeOf` knows. Any other may write whatever it likes. */
const KNOWN_AGENT =
  /^(IPaddr2?|Filesystem|LVM-activate|apache|nginx|Dummy|exportfs|nfsserver|controld|lvmlockd|remote|pingd?|ethmonitor|attribute)$/;

const isPing = ({ agent }: Primitive) => /^pingd?$/.test(agent.type);

function attributeOf(configuration: Configuration, primitive: Primitive): string | undefined {
  const parameter = (name: string) => parameterOf(configuration, primitive, name);
  if (isPing(primitive)) return parameter('name') ?? 'pingd';
  if (primitive.agent.type === 'ethmonitor') return parameter('name') ?? `ethmonitor-${parameter('interface')}`;
  return primitive.agent.type === 'attribute' ? (parameter('name') ?? `opa-${primitive.baseId}`) : undefined;
}

const configurationOf = ({ cluster }: Configuration) => childNamed(cluster.cib, 'configuration') ?? cluster.cib;

const attributesIn = (element: Element): string[] =>
  [...walk(element)].flatMap(({ attributes }) =>
    ['attribute', 'score-attribute', 'node-attribute'].flatMap((name) => entryOf(attributes, name) ?? []),
  );

const ruleOf = (configuration: Configuration, { rule }: Location) =>
  rule === null ? undefined : byId(configurationOf(configuration), rule);

/** The nodes that have an attribute in the configuration, as opposed to the status. */
const permanentOn = (configuration: Configuration, attribute: string): string[] =>
  (descendant(configurationOf(configuration), 'nodes')?.children ?? []).flatMap((node) => {
    const pairs = node.children.flatMap((set) => (set.name === 'instance_attributes' ? set.children : []));
    return pairs.some(({ attributes }) => attributes.name === attribute) ? (node.attributes.uname ?? []) : [];
  });

const isMaintained = (configuration: Configuration, attribute: string) =>
  configuration.services.some((each) => attributeOf(configuration, each) === attribute);

/** Whether an attribute is an agent's to write: by the configuration, or by its customary name. */
const isMeasured = (configuration: Configuration, attribute: string) =>
  /^(pingd$|ethmonitor-)/.test(attribute) || isMaintained(configuration, attribute);

/** Whether a constraint's effect can change while the configuration stays the same. */
export function isChangeable(configuration: Configuration, location: Location): boolean {
  const rule = ruleOf(configuration, location);
  if (!rule) return false;
  const isFixed = (name: string) =>
    /^#(uname|id|kind)$/.test(name) ||
    (!isMeasured(configuration, name) && permanentOn(configuration, name).length > 0);
  return [...walk(rule)].some(({ name }) => name === 'date_expression') || !attributesIn(rule).every(isFixed);
}

/** Whether a rule was evidently written for an agent that isn't there. A flag that is merely unset at present is no mistake. */
function isOrphaned(configuration: Configuration, attribute: string, { scores }: Location): boolean {
  const { cluster, services, members } = configuration;
  if (BUILT_IN.test(attribute) || isMaintained(configuration, attribute)) return false;
  if (isMeasured(configuration, attribute)) return true;
  if (permanentOn(configuration, attribute).length > 0) return false;
  if (cluster.nodes.some(({ attributes }) => attributes.has(attribute)))
    return services.every(({ agent }) => agent.class !== 'ocf' || KNOWN_AGENT.test(agent.type));
  return members.some(({ online }) => online) && members.every((node) => (scores.get(node) ?? 0) < 0);
}

function orphanedAttributes(configuration: Configuration): Observation[] {
  const uses = configuration.cluster.constraints.locations.flatMap((location) => {
    const rule = ruleOf(configuration, location);
    return (rule ? attributesIn(rule) : [])
      .filter((attribute) => isOrphaned(configuration, attribute, location))
      .map((attribute) => ({ subject: attribute, location }));
  });
  const ping = configuration.services.find(isPing);
  const kept = listed(configuration.services.flatMap((each) => attributeOf(configuration, each) ?? []));
  return bySubject(uses, ({ subject: attribute }, group) => {
    const constraints = listed(group.map(({ location }) => location.source));
    // A value that was set by hand lasts until the next reboot. One that stands in for a measurement must not last.
    const persist = configuration.cluster.nodes
      .filter(({ attributes }) => attributes.has(attribute) && !isMeasured(configuration, attribute))
      .map(
        (node) => `pcs node attribute ${node.name} ${attribute}=${quoteIfNeeded(node.attributes.get(attribute) ?? '')}`,
      );
    return {
      fix: ping ? `pcs resource update ${ping.baseId} name=${attribute}` : persist,
      resources: idsOf(group.flatMap(({ location: { resource } }) => [resource, ...primitivesOf(resource)])),
      ko: `제약 조건 ${constraints}의 규칙이 읽는 ${attribute} 노드 속성을 갱신하는 리소스가 없습니다.${kept && ` 리소스가 갱신하는 속성은 ${kept}입니다.`}`,
      en: `The rule of ${constraints} reads the node attribute ${attribute}, which no resource maintains.${kept && ` The resources maintain ${kept}.`}`,
    };
  });
}

export const ATTRIBUTE_RULES = {
  'attribute-not-maintained': {
    reason: {
      ko: '규칙의 결과가 노드의 실제 상태와 무관해져, 리소스를 항상 막거나 전혀 옮기지 않습니다.',
      en: "The rule no longer follows the node's real state, so it either always bans the resource or never moves it.",
    },
    source: SOURCE,
    cure: {
      ko: '규칙과 에이전트(`ocf:pacemaker:ping`의 `name`)에 같은 속성 이름을 사용합니다.',
      en: 'Use the same attribute in the rule and in its agent (`name` of `ocf:pacemaker:ping`).',
    },
    check: orphanedAttributes,
  },
  'attribute-set-by-hand': {
    reason: {
      ko: '에이전트가 값을 쓰지 못할 때 영구 속성이 대신 쓰여, 연결이 끊긴 노드가 정상으로 보입니다.',
      en: 'The permanent value counts whenever the agent has written none, so a node without connectivity looks sound.',
    },
    source: 'Pacemaker Explained, Cluster Nodes: Node Attributes',
    cure: {
      ko: '`pcs node attribute NODE NAME=` 명령으로 영구 속성을 지웁니다.',
      en: 'Remove the permanent attribute with `pcs node attribute NODE NAME=`.',
    },
    check: (configuration) =>
      configuration.services.flatMap((each) => {
        const attribute = attributeOf(configuration, each);
        const machines = attribute === undefined ? [] : permanentOn(configuration, attribute);
        if (machines.length === 0) return [];
        return {
          ...about(each),
          machines,
          fix: machines.map((node) => `pcs node attribute ${node} ${attribute}=`),
          ko: `${each.baseId} 리소스가 갱신하는 ${attribute} 속성이 ${listed(machines)} 노드에 영구 속성으로도 설정되어 있습니다.`,
          en: `${attribute}, which ${each.baseId} maintains, is also set as a permanent attribute of ${listed(machines)}.`,
        };
      }),
  },
  'ping-unused': {
    reason: {
      ko: 'ping 리소스는 속성을 기록할 뿐이므로, 규칙이 없으면 연결이 끊긴 노드에 서비스가 그대로 남습니다.',
      en: 'A ping resource only records an attribute. Without a rule, the service stays on a node that has lost its uplink.',
    },
    source: SOURCE,
    cure: {
      ko: '그 속성이 없거나 1 미만인 노드를 금지하는 위치 규칙을 추가합니다.',
      en: 'Add a location rule that bans the nodes where the attribute is undefined or less than 1.',
    },
    check(configuration) {
      // A rule with the wrong name leaves the right one unused, which is the same mistake.
      if (orphanedAttributes(configuration).length > 0) return [];
      const read = attributesIn(configurationOf(configuration));
      const { colocations } = configuration.cluster.constraints;
      return configuration.services.filter(isPing).flatMap((ping) => {
        const attribute = attributeOf(configuration, ping) ?? '';
        // With failure_score the resource itself fails, and takes along what is colocated with it.
        const fails =
          parameterOf(configuration, ping, 'failure_score') !== undefined &&
          (ping.parent?.kind === 'group' || colocations.some(({ primary }) => primary.top === ping.top));
        if (read.includes(attribute) || attribute.startsWith('#health') || fails) return [];
        return {
          ...about(ping),
          fix: idsOf(ofType(configuration, 'IPaddr2').map(({ top }) => top)).map(
            (id) =>
              `pcs constraint location ${id} rule score=-INFINITY 'not_defined ${attribute} or ${attribute} lt 1'`,
          ),
          ko: `${ping.baseId} 리소스가 갱신하는 ${attribute} 속성을 읽는 규칙이 없습니다.`,
          en: `No rule reads ${attribute}, the attribute that ${ping.baseId} maintains.`,
        };
      });
    },
  },
  'node-unhealthy': {
    reason: {
      ko: '상태 속성이 나쁜 노드는 그 값이 바뀔 때까지 리소스를 실행하지 않습니다.',
      en: 'A node with a bad health attribute runs no resources until the value changes.',
    },
    source: 'Pacemaker Explained, Cluster Nodes: Tracking Node Health',
    cure: {
      ko: '속성이 가리키는 문제를 해결한 뒤 `attrd_updater` 명령으로 값을 `green`으로 바꿉니다.',
      en: 'Fix what the attribute reports, then set it to `green` with `attrd_updater`.',
    },
    fix: ({ subject, machines }) => machines.map((node) => `attrd_updater -N ${node} -n '${subject}' -U green`),
    check({ cluster: { options, nodes } }) {
      if (['none', 'custom'].includes(options.nodeHealthStrategy)) return [];
      const bad = nodes.flatMap((node) => {
        const health = [...node.attributes].filter(([name]) => name.startsWith('#health'));
        const scoreOf = (value: string) => parseScore(value, options.healthScores);
        if (health.reduce((sum, [, value]) => addScores(sum, scoreOf(value)), 0) > -INFINITY) return [];
        return health
          .filter(([, value]) => scoreOf(value) < 0)
          .map(([subject, value]) => ({ subject, machine: node, value }));
      });
      return bySubject(bad, ({ subject: name, value, machines }) => ({
        ko: `${listed(machines)} 노드의 ${name} 속성이 ${value}입니다(node-health-strategy=${options.nodeHealthStrategy}).`,
        en: `${name} is ${value} on ${listed(machines)} (node-health-strategy=${options.nodeHealthStrategy}).`,
      }));
    },
  },
} satisfies Record<string, Rule<Configuration>>;
