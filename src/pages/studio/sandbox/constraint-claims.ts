/** Claims about constraints and the CIB's other entries. Students choose the ids of constraints themselves. */

import { machineOfNode } from '../../../analysis/facts/clusters';
import { entryOf } from '../../../kernel/records';
import { preferenceOf } from '../../../lab/expressions/constraints';
import { INFINITY, parseScore } from '../../../pacemaker/scheduler/model/score';
import { translated } from '../../../text/translated';
import type { Element } from '../../../world/xml';
import { childNamed, descendant, walk } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celText, having } from './claim';

type Statement = Pick<Claim, 'holds' | 'text' | 'opposite'>;

const ENTRIES: Readonly<Record<string, Claim['text']>> = {
  rsc_location: { ko: '위치 제약 조건', en: 'location constraint' },
  rsc_colocation: { ko: '코로케이션 제약 조건', en: 'colocation constraint' },
  rsc_order: { ko: '순서 제약 조건', en: 'order constraint' },
  rsc_ticket: { ko: '티켓 제약 조건', en: 'ticket constraint' },
  'fencing-level': { ko: '펜싱 레벨', en: 'fencing level' },
  alert: { ko: '알림', en: 'alert' },
  recipient: { ko: '알림 수신 대상', en: 'alert recipient' },
  tag: { ko: '태그 설정', en: 'tag' },
  acl_permission: { ko: 'ACL 권한', en: 'ACL permission' },
};

const DEFAULTS: Readonly<Record<string, string>> = {
  'first-action': 'start',
  'then-action': 'start',
  action: 'start',
  kind: 'Mandatory',
  symmetrical: 'true',
  sequential: 'true',
  'require-all': 'true',
  role: 'Started',
  'rsc-role': 'Started',
  'with-rsc-role': 'Started',
  'loss-policy': 'stop',
  'boolean-op': 'and',
};

/** Later commands name a tag or an alert by its id, unless pcs chose that. */
const isReferredTo = (element: string, id: string) => /_ref$|^tag$|^alert$/.test(element) && !/^alert(-\d+)?$/.test(id);

/** An element's attributes without an arbitrary id, its description and what only repeats a default. */
const essentialsOf = ({ name, attributes }: Element): Record<string, string> =>
  Object.fromEntries(
    Object.entries(attributes).filter(([key, value]) =>
      key === 'id' ? isReferredTo(name, value) : key !== 'description' && entryOf(DEFAULTS, key) !== value,
    ),
  );

const hasOnly = (element: Element, ...keys: string[]) =>
  Object.keys(essentialsOf(element)).every((key) => keys.includes(key));

/** The resources of a plain order or colocation, each depending on the one before. Empty for any other entry. */
function chainOf(element: Element): string[] {
  const { rsc, 'with-rsc': needed, first = needed, then = rsc } = element.attributes;
  const [set, ...further] = element.children;
  if (!hasOnly(element, 'rsc', 'with-rsc', 'first', 'then', 'score') || further.length > 0) return [];
  if (set)
    return set.name === 'resource_set' && hasOnly(set) ? set.children.map(({ attributes }) => attributes.id ?? '') : [];
  return first && then ? [first, then] : [];
}

function relationOf(element: Element): Statement | undefined {
  const [first, ...later] = chainOf(element);
  if (first === undefined) return undefined;
  const each = (test: (dependent: string, needed: string) => string) =>
    later.map((id, at) => test(id, later[at - 1] ?? first)).join(' && ');
  const score = parseScore(element.attributes.score ?? 'INFINITY');
  const rest = later.join(', ');
  if (score === INFINITY && element.name === 'rsc_order')
    return {
      holds: each((id, needed) => celCall('waitsFor', id, needed)),
      text: translated(
        `리소스가 ${first}, ${rest} 순서로 시작됩니다.`,
        `The resources start in the order ${first}, ${rest}.`,
      ),
      opposite: translated(
        `${first}, ${rest} 순서로 시작하지 않아도 됩니다.`,
        `The start order ${first}, ${rest} is not enforced.`,
      ),
    };
  if (score === INFINITY)
    return {
      holds: each((id, needed) => celCall('follows', id, needed)),
      text: translated(
        `${rest} 리소스는 ${first} 리소스가 있는 노드에서만 실행됩니다.`,
        `${rest} can run only where ${first} runs.`,
      ),
      opposite: translated(
        `${rest} 리소스가 ${first} 리소스와 따로 실행될 수 있습니다.`,
        `${rest} can run apart from ${first}.`,
      ),
    };
  if (score !== -INFINITY || later.length > 1) return undefined;
  return {
    holds: celCall('apart', rest, first),
    text: translated(
      `${rest}, ${first} 리소스는 같은 노드에서 실행되지 않습니다.`,
      `${rest} and ${first} never share a node.`,
    ),
    opposite: translated(
      `${rest}, ${first} 리소스가 같은 노드에서 실행될 수 있습니다.`,
      `${rest} and ${first} may share a node.`,
    ),
  };
}

/** What a plain constraint brings about, which a group, a set or a rule may do as well. */
function effectOf(element: Element, { world, witness, configuration }: ClusterContext): Statement | undefined {
  const { rsc, node, ticket, 'loss-policy': policy = 'stop' } = element.attributes;
  const machine = node && machineOfNode(world, node)?.name;
  // A rule adds to the score only at some times or in some states, so the sum says nothing then.
  const hasRules = descendant(configuration, 'constraints')?.children.some((each) => childNamed(each, 'rule'));
  if (rsc && machine && !hasRules && hasOnly(element, 'rsc', 'node', 'score')) {
    const score = preferenceOf(world, machine, rsc);
    const shown = String(score).replace(String(INFINITY), 'INFINITY');
    return {
      holds: `${celCall('preference', machine, rsc)} == ${score}`,
      text: translated(
        `${machine}에서 ${rsc} 리소스의 위치 점수는 ${shown}입니다.`,
        `${rsc} has a location score of ${shown} on ${machine}.`,
      ),
      opposite: translated(
        `${machine}에서 ${rsc} 리소스의 위치 점수(${shown})가 없어졌습니다.`,
        `${rsc} no longer has a location score of ${shown} on ${machine}.`,
      ),
    };
  }
  if (rsc && ticket && hasOnly(element, 'rsc', 'ticket', 'loss-policy'))
    return {
      holds: `${celCall('lossPolicy', witness, rsc, ticket)} == ${celText(policy)}`,
      text: translated(
        `${rsc} 리소스에 ${ticket} 티켓이 필요합니다(loss-policy=${policy}).`,
        `${rsc} needs the ticket ${ticket} (loss-policy=${policy}).`,
      ),
      opposite: translated(
        `${rsc} 리소스에 ${ticket} 티켓이 필요하지 않습니다.`,
        `${rsc} doesn't need the ticket ${ticket}.`,
      ),
    };
  return relationOf(element);
}

const partsOf = ({ children }: Element) => children.filter(({ name }) => !entryOf(ENTRIES, name));

/** An XPath step that matches an element with its sets, rules and options. */
function patternOf(element: Element): string {
  const { score, ...fixed } = essentialsOf(element);
  const scores =
    score === undefined
      ? []
      : [...new Set([score, String(parseScore(score)), score.replace(String(INFINITY), 'INFINITY')])];
  const anyScore = scores.length > 0 ? `[${scores.map((each) => `@score="${each}"`).join(' or ')}]` : '';
  const parts = partsOf(element).map(patternOf);
  const isSequence = partsOf(element).every(({ name }) => name.startsWith('resource_')) && fixed.sequential !== 'false';
  const inner = parts.length > 0 ? `[${parts.join(isSequence ? '/following-sibling::' : '][')}]` : '';
  return element.name + having(fixed) + anyScore + inner;
}

function wordsOf(element: Element): string[] {
  const { name, value, ...others } = element.attributes;
  if (element.name === 'nvpair') return [`${name}=${value}`];
  const own = element.name.endsWith('_ref')
    ? [others.id ?? '']
    : Object.entries(essentialsOf(element)).map((pair) => pair.join('='));
  return [...own, ...partsOf(element).flatMap(wordsOf)];
}

const DELETE: Readonly<Record<string, string>> = {
  alert: 'pcs alert delete',
  recipient: 'pcs alert recipient delete',
  tag: 'pcs tag delete',
};

/** pcs refuses a second entry like a mistyped one, so that has to go first. */
function removalOfStray(
  { name, attributes }: Element,
  { witness, configuration, initial }: ClusterContext,
): Claim['repair'] {
  const command = name.startsWith('rsc_') ? 'pcs constraint delete' : entryOf(DELETE, name);
  const subjects = Object.entries(attributes).filter(([key]) =>
    ['rsc', 'with-rsc', 'first', 'then', 'node'].includes(key),
  );
  const known = [initial ?? configuration, configuration]
    .flatMap((each) => [...walk(each)])
    .filter((each) => each.name === name && subjects.every(([key, value]) => each.attributes[key] === value));
  const unknown = [...new Set(known.map((each) => `[not(self::${patternOf(each)})]`))].join('');
  const xpath = `//${name}${having(Object.fromEntries(subjects))}${unknown}`;
  return command === undefined
    ? undefined
    : {
        slip: 'stray',
        when: celCall('cib', witness, xpath),
        command: `${command} fact(${celCall('cibValue', witness, xpath, 'id')})`,
      };
}

export function* constraintClaims(context: ClusterContext): Claims {
  for (const element of walk(context.configuration)) {
    const kind = entryOf(ENTRIES, element.name);
    if (!kind) continue;
    const description = wordsOf(element).join(' ');
    const statement = effectOf(element, context) ?? {
      holds: celCall('cib', context.witness, `//${patternOf(element)}`),
      text: { ko: `${kind.ko}(${description})이 있습니다.`, en: `The ${kind.en} ${description} exists.` },
      opposite: { ko: `${kind.ko}(${description})이 없습니다.`, en: `The ${kind.en} ${description} does not exist.` },
    };
    yield { name: element.attributes.id ?? element.name, ...statement, repair: removalOfStray(element, context) };
  }
}
