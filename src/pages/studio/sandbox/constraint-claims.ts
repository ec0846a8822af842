/** Claims about constraints and the CIB's other entries. Students choose the ids of constraints themselves. */

import { machineOfNode } from '../../../analysis/facts/clusters';
import { entryOf } from '../../../kernel/records';
import { preferenceOf } from '../../../lab/expressions/constraints';
import { INFINITY, parseScore } from '../../../pacemaker/scheduler/model/score';
import type { Element } from '../../../world/xml';
import { childNamed, descendant, walk } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celText, having } from './claim';
import { CLAIMS, ENTRIES } from './claim-messages';

type Statement = Pick<Claim, 'holds' | 'text' | 'opposite'>;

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
      text: CLAIMS.ordered(first, rest),
      opposite: CLAIMS.unordered(first, rest),
    };
  if (score === INFINITY)
    return {
      holds: each((id, needed) => celCall('follows', id, needed)),
      text: CLAIMS.together(rest, first),
      opposite: CLAIMS.independent(rest, first),
    };
  if (score !== -INFINITY || later.length > 1) return undefined;
  return {
    holds: celCall('apart', rest, first),
    text: CLAIMS.apart(rest, first),
    opposite: CLAIMS.mayShare(rest, first),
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
      text: CLAIMS.score(rsc, shown, machine),
      opposite: CLAIMS.noScore(rsc, shown, machine),
    };
  }
  if (rsc && ticket && hasOnly(element, 'rsc', 'ticket', 'loss-policy'))
    return {
      holds: `${celCall('lossPolicy', witness, rsc, ticket)} == ${celText(policy)}`,
      text: CLAIMS.ticket(rsc, ticket, policy),
      opposite: CLAIMS.noTicket(rsc, ticket),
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
    .filter((each) => each.name === name && subjects.every(([key, value]) => entryOf(each.attributes, key) === value));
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
      text: CLAIMS.entry(kind, description),
      opposite: CLAIMS.noEntry(kind, description),
    };
    yield { name: element.attributes.id ?? element.name, ...statement, repair: removalOfStray(element, context) };
  }
}
