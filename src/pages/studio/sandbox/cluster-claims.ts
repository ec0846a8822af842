import { type ClusterFacts, worldFacts } from '../../../analysis/facts/world-facts';
import { entryOf } from '../../../kernel/records';
import { equivalentValues } from '../../../lab/prover/mutants/equivalents';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { descendant, walk } from '../../../xml/walk';
import { type Claim, celList, celMember, celText } from './claim';

type Claims = Generator<Omit<Claim, 'machine'>>;

/** Collects the claims about the cluster as seen from the `witness` machine. */
export function clusterClaims(world: World, witness: string): Claim[] {
  const facts = entryOf(worldFacts(world).machines, witness)?.cluster;
  const cib = entryOf(world.machines, witness)?.pacemaker?.cib;
  const configuration = cib && descendant(cib, 'configuration');
  if (!facts || !configuration) return [];
  const subject = `machines${celMember(witness)}.cluster`;
  const inCib = (xpath: string) => `cib(${celText(witness)}, ${celText(xpath)})`;
  const configured = [
    ...options(configuration),
    ...definitions(configuration),
    ...constraints(configuration),
    ...roles(configuration),
  ].map(({ holds, repair, ...claim }) => ({
    ...claim,
    holds: inCib(holds),
    repair: repair && { ...repair, when: inCib(repair.when) },
  }));
  return [...configured, ...state(subject, facts)].map((claim) => ({ ...claim, machine: null }));
}

function* state(subject: string, facts: ClusterFacts): Claims {
  yield {
    name: 'online',
    holds: `${subject}.online == ${celList(facts.online)}`,
    text: {
      ko: `온라인 노드는 ${facts.online.join(', ')}입니다.`,
      en: `The online nodes are ${facts.online.join(', ')}.`,
    },
  };
  for (const mode of ['standby', 'maintenance'] as const)
    for (const node of facts[mode])
      yield {
        name: `${mode} ${node.split('.')[0]}`,
        holds: `${celText(node)} in ${subject}.${mode}`,
        text: { ko: `${node} 노드는 ${mode} 상태입니다.`, en: `${node} is in ${mode}.` },
        opposite: { ko: `${node} 노드는 ${mode} 상태가 아닙니다.`, en: `${node} is not in ${mode}.` },
      };
  for (const [id, { running, promoted }] of Object.entries(facts.resources)) {
    if (running.length === 0) continue;
    const resource = `${celText(id)} in ${subject}.resources && ${subject}.resources${celMember(id)}`;
    yield {
      name: `${id} runs`,
      holds: `${resource}.running != []`,
      text: { ko: `${id} 리소스가 실행 중입니다.`, en: `The resource ${id} is running.` },
      opposite: { ko: `${id} 리소스가 실행되지 않습니다.`, en: `The resource ${id} is not running.` },
    };
    yield {
      name: `${id} place`,
      holds: `${resource}.running == ${celList(running)}`,
      text: { ko: `${id} 리소스가 ${running.join(', ')}에서 실행됩니다.`, en: `${id} runs on ${running.join(', ')}.` },
      minor: true,
    };
    if (promoted.length > 0)
      yield {
        name: `${id} promoted`,
        holds: `${resource}.promoted != []`,
        text: { ko: `${id} 리소스가 승격되어 있습니다.`, en: `${id} is promoted.` },
      };
  }
}

// Quotes an XPath string. In the generators below, `holds` is an XPath into the CIB, which `clusterClaims` wraps in
// CEL.

const literal = (text: string) => (text.includes('"') ? `'${text}'` : `"${text}"`);
const having = (attributes: Readonly<Record<string, string | undefined>>) =>
  Object.entries(attributes)
    .map(([name, value = '']) => `[@${name}=${literal(value)}]`)
    .join('');

/** An XPath predicate that accepts every spelling of a setting's value. */
function spelt(attribute: string, name: string, value: string): string {
  if (/^pcmk_host_(map|list)$/.test(name))
    return value
      .split(/[;, ]+/)
      .map((entry) => `[contains(concat(" ", translate(@value, ";,", "  "), " "), ${literal(` ${entry} `)})]`)
      .join('');
  return `[${[value, ...equivalentValues(name, value)].map((each) => `@${attribute}=${literal(each)}`).join(' or ')}]`;
}

const pair = (name: string, value: string) => `nvpair${having({ name })}${spelt('value', name, value)}`;
const pairsIn = (element: Element | undefined) =>
  (element ? [...walk(element)] : [])
    .filter(({ name }) => name === 'nvpair')
    .map(({ attributes: { name = '', value = '' } }) => ({ name, value }));

/** Properties that Pacemaker sets by itself. */
const AUTOMATIC_OPTIONS = ['dc-version', 'have-watchdog', 'cluster-infrastructure', 'cluster-name', 'last-lrm-refresh'];
const SECTIONS = {
  crm_config: { ko: '클러스터 속성', en: 'cluster property' },
  rsc_defaults: { ko: '리소스 기본값', en: 'resource default' },
  op_defaults: { ko: '작업 기본값', en: 'operation default' },
};

function* options(configuration: Element): Claims {
  for (const [section, { ko, en }] of Object.entries(SECTIONS))
    for (const { name, value } of pairsIn(descendant(configuration, section)))
      if (!AUTOMATIC_OPTIONS.includes(name))
        yield {
          name,
          holds: `//${section}//${pair(name, value)}`,
          discreet: {
            subject: name,
            name: section,
            text: { ko: `${ko}이 올바르게 설정되어 있습니다.`, en: `Each ${en} is set correctly.` },
          },
          text: { ko: `${ko} ${name}의 값은 ${value}입니다.`, en: `The ${en} ${name} is ${value}.` },
          opposite: { ko: `${ko} ${name}=${value} 설정이 없습니다.`, en: `The ${en} ${name} is no longer ${value}.` },
        };
}

const RESOURCES = ['primitive', 'group', 'clone'];

function* definitions(configuration: Element): Claims {
  for (const { name: kind, attributes, children } of walk(configuration)) {
    if (!RESOURCES.includes(kind)) continue;
    const { id, type } = attributes;
    const subject = `//${kind}${having({ id })}`;
    const members = children.filter(({ name }) => RESOURCES.includes(name)).map((each) => each.attributes.id);
    const inOrder = members.map((member) => `*${having({ id: member })}`).join('/following-sibling::');
    const what = type ?? members.join(', ');
    yield {
      name: `resource ${id}`,
      holds: subject + (members.length > 0 ? `/${inOrder}` : having({ type })),
      text: type
        ? { ko: `${id} 리소스(${what})가 있습니다.`, en: `There is a resource ${id} (${what}).` }
        : {
            ko: `${id} ${kind === 'group' ? '그룹' : '클론'}에 ${what} 리소스가 있습니다.`,
            en: `The ${kind} ${id} contains ${what}.`,
          },
      opposite: { ko: `${id} 리소스가 없습니다.`, en: `The resource ${id} does not exist.` },
      ...(kind === 'group' && {
        repair: {
          when: `//resources${members.map((member) => `[.//primitive${having({ id: member })}]`).join('')}`,
          command: `pcs resource group add ${id} ${members.join(' ')}`,
        },
      }),
    };
    const tool = attributes.class === 'stonith' ? 'pcs stonith' : 'pcs resource';
    const setters: Record<string, string> = {
      instance_attributes: `${tool} update ${id}`,
      meta_attributes: `pcs resource meta ${id}`,
      utilization: `pcs resource utilization ${id}`,
    };
    for (const set of children.filter(({ name }) => /_attributes$|^utilization$/.test(name)))
      for (const { name, value } of pairsIn(set))
        yield {
          name: `${id} ${name}`,
          holds: `${subject}/${set.name}/${pair(name, value)}`,
          discreet: {
            subject: `resource ${id}`,
            name: `${id} configured`,
            text: { ko: `${id} 리소스가 올바르게 설정되어 있습니다.`, en: `${id} is configured correctly.` },
          },
          repair: { when: subject, command: `${entryOf(setters, set.name)} ${quoteIfNeeded(`${name}=${value}`)}` },
          text: { ko: `${id}의 ${name} 값은 ${value}입니다.`, en: `${id} has ${name}=${value}.` },
        };
  }
}

const ENTRIES: Readonly<Record<string, Claim['text']>> = {
  rsc_location: { ko: '위치 제약 조건', en: 'location constraint' },
  rsc_colocation: { ko: '코로케이션 제약 조건', en: 'colocation constraint' },
  rsc_order: { ko: '순서 제약 조건', en: 'order constraint' },
  rsc_ticket: { ko: '티켓 제약 조건', en: 'ticket constraint' },
  'fencing-level': { ko: '펜싱 레벨', en: 'fencing level' },
  alert: { ko: '알림', en: 'alert' },
  acl_permission: { ko: 'ACL 권한', en: 'ACL permission' },
};

/** The same plain order or colocation, written as a set: a further branch of an XPath union. */
function asSet({ name, attributes }: Element): string {
  const { id: _id, first, then, rsc, 'with-rsc': withRsc, ...others } = attributes;
  const [earlier, later] = [first ?? withRsc, then ?? rsc];
  if (!earlier || Object.values(others).some((value) => value !== 'start' && value !== 'INFINITY')) return '';
  const score = others.score ? spelt('score', 'score', others.score) : '';
  return ` | //${name}${score}/resource_set/resource_ref${having({ id: earlier })}/following-sibling::resource_ref${having({ id: later })}`;
}

/** Matches constraints by their attributes, because students will choose different ids. */
function* constraints(configuration: Element): Claims {
  for (const element of walk(configuration)) {
    const kind = entryOf(ENTRIES, element.name);
    if (!kind) continue;
    const { id = element.name, ...attributes } = element.attributes;
    const { score, ...fixed } = attributes;
    const inSets = [...walk(element)].filter(({ name }) => name === 'resource_ref').map((each) => each.attributes.id);
    const description = [...Object.entries(attributes).map((pair) => pair.join('=')), ...inSets].join(' ');
    yield {
      name: id,
      holds: `//${element.name}${having(fixed)}${score ? spelt('score', 'score', score) : ''}${inSets.map((each) => `[*/resource_ref${having({ id: each })}]`).join('')}${asSet(element)}`,
      text: { ko: `${kind.ko}(${description})이 있습니다.`, en: `The ${kind.en} ${description} exists.` },
      opposite: { ko: `${kind.ko}(${description})이 없습니다.`, en: `The ${kind.en} ${description} does not exist.` },
    };
  }
}

function* roles(configuration: Element): Claims {
  for (const {
    name,
    attributes: { id },
    children,
  } of descendant(configuration, 'acls')?.children ?? [])
    for (const role of children.flatMap((child) => (child.name === 'role' && child.attributes.id) || []))
      yield {
        name: `${id} ${role}`,
        holds: `//${name}${having({ id })}/role${having({ id: role })}`,
        text: { ko: `${id}에게 ${role} 역할이 있습니다.`, en: `${id} has the role ${role}.` },
        opposite: { ko: `${id}에게 ${role} 역할이 없습니다.`, en: `${id} no longer has the role ${role}.` },
      };
}
