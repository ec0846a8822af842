import { entryOf } from '../../../../kernel/records';
import { PosixRegExp } from '../../../../text/regex/bounded-regexp';
import { PatternLimitError } from '../../../../text/regex/limit';
import type { Element } from '../../../../world/xml';
import type { Location } from '../../model/constraints';
import type { Node, Resource } from '../../model/resource';
import { parseRole, Role } from '../../model/role';
import { INFINITY, parseScore } from '../../model/score';
import { expandMatches, ruleHolds } from '../../values/rule';
import type { Configuration } from '../configuration';
import { childrenNamed } from '../reader';
import type { References } from './references';

interface Subject {
  readonly resource: Resource;
  readonly role: string | undefined;
  /** The submatches of `rsc-pattern`, which rules refer to as `%1` and so on. */
  readonly matches?: readonly string[];
}

/** POSIX character classes, which JavaScript lacks. */
const CLASSES: Readonly<Record<string, string>> = {
  digit: '0-9',
  alpha: 'a-zA-Z',
  alnum: 'a-zA-Z0-9',
  lower: 'a-z',
  upper: 'A-Z',
};

function matching({ reader, tree }: Configuration, { attributes }: Element, pattern: string): Subject[] {
  const isInverted = pattern.startsWith('!');
  const source = pattern
    .slice(Number(isInverted))
    .replace(/\[:(\w+):\]/g, (all, name: string) => entryOf(CLASSES, name) ?? all);

  try {
    const expression = new PosixRegExp(source);
    return tree.outermost.flatMap((resource) => {
      const matches = expression.exec(resource.id);
      return (matches === null) === isInverted ? [{ resource, role: attributes.role, matches: matches ?? [] }] : [];
    });
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof PatternLimitError)) throw error;

    const reason = error instanceof SyntaxError ? `rsc-pattern has invalid value '${pattern}'` : `its ${error.message}`;
    reader.reportProblem('error', 'unpack_simple_location', `Ignoring constraint '${attributes.id}' because ${reason}`);
    return [];
  }
}

function subjectsOf(configuration: Configuration, references: References, xml: Element): Subject[] {
  const { rsc, 'rsc-pattern': pattern, role } = xml.attributes;
  if (pattern !== undefined) return matching(configuration, xml, pattern);
  if (rsc !== undefined)
    return (references.named(xml, rsc, 'unpack_location_tags') ?? []).map((resource) => ({ resource, role }));
  return (references.sets(xml) ?? []).flatMap(({ members, attributes }) =>
    members.map((resource) => ({ resource, role: attributes.role })),
  );
}

function ruleScores(
  { reader, options, definitions }: Configuration,
  nodes: readonly Node[],
  rule: Element,
  { resource, matches }: Subject,
): Map<Node, number> {
  const { score, 'score-attribute': attribute = '' } = rule.attributes;
  const scores = new Map<Node, number>();
  for (const node of nodes) {
    const context = {
      now: reader.now,
      onChange: reader.changesAt,
      resolve: reader.resolve,
      attributes: node.attributes,
      meta: resource.meta,
      parameters: definitions.parameters(resource, node),
      matches: matches ?? [],
    };
    if (!ruleHolds(rule, context)) continue;
    const host =
      resource.meta.get('container-attribute-target') === 'host'
        ? node.connection?.container?.status.activeOn[0]
        : null;
    const text = score ?? (host ?? node).attributes.get(expandMatches(attribute, matches));
    scores.set(node, text === undefined ? -INFINITY : parseScore(text, options.healthScores));
  }
  return scores;
}

/**
 * The role that a location constraint is limited to. Only Promoted counts, because every instance must first run
 * unpromoted.
 */
const restriction = (role: string | undefined): Role =>
  parseRole(role) === Role.Promoted ? Role.Promoted : Role.Unknown;

export function readLocation(
  configuration: Configuration,
  references: References,
  nodes: readonly Node[],
  xml: Element,
): Location[] {
  const { id: source = '', node: name, score, 'resource-discovery': asked } = xml.attributes;
  const discovery = asked === 'never' || asked === 'exclusive' ? asked : 'always';
  const rules = childrenNamed(xml, 'rule').map((rule) => configuration.reader.resolve(rule));
  const node = configuration.nodes.named(name);
  const locations: Location[] = [];
  for (const subject of subjectsOf(configuration, references, xml)) {
    const add = (rule: string | null, role: string | undefined, scores: Location['scores']) =>
      locations.push({ source, resource: subject.resource, discovery, rule, role: restriction(role), scores });
    if (node && score !== undefined)
      add(null, subject.role, new Map<Node, number>().set(node, parseScore(score, configuration.options.healthScores)));
    else
      for (const rule of rules)
        add(rule.attributes.id ?? null, rule.attributes.role, ruleScores(configuration, nodes, rule, subject));
  }
  return locations;
}
