import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';
import type { Cluster } from '../scheduler/model/cluster';
import type { Resource } from '../scheduler/model/resource';
import type { ConstraintView } from './explanation';

/** The ids by which constraints can refer to a resource: its own, its ancestors', its descendants' and their tags'. */
function namesOf(cluster: Cluster, resource: Resource): Set<string> {
  const names = new Set<string>();
  const add = (id: string) => {
    names.add(id);
    names.add(id.replace(/:\d+$/, ''));
  };
  for (let at: Resource | null = resource; at; at = at.parent) add(at.id);
  const below = (each: Resource): void => {
    for (const child of each.children) {
      add(child.id);
      below(child);
    }
  };
  below(resource);
  for (const { attributes, children } of descendant(cluster.cib, 'configuration', 'tags')?.children ?? [])
    if (children.some((member) => names.has(member.attributes.id ?? ''))) names.add(attributes.id ?? '');
  return names;
}

/** The constraints that refer to a resource, in configuration order. */
export function constraintsOf(cluster: Cluster, resource: Resource): ConstraintView[] {
  const names = namesOf(cluster, resource);
  return (descendant(cluster.cib, 'configuration', 'constraints')?.children ?? []).flatMap((xml) => {
    const sets = xml.children.filter((child) => child.name === 'resource_set');
    if (sets.length > 0) return setConstraint(xml, sets, names);
    switch (xml.name) {
      case 'rsc_location':
        return location(cluster, xml, names, resource);
      case 'rsc_colocation':
        return colocation(xml, names);
      case 'rsc_order':
        return order(xml, names);
      case 'rsc_ticket':
        return ticket(cluster, xml, names);
      default:
        return [];
    }
  });
}

function setConstraint(xml: Element, sets: readonly Element[], names: ReadonlySet<string>): ConstraintView[] {
  const members = sets.map((set) => set.children.map((reference) => reference.attributes.id ?? ''));
  if (!members.flat().some((id) => names.has(id))) return [];
  const of = xml.name.replace('rsc_', '') as 'colocation' | 'order' | 'location' | 'ticket';
  return [{ kind: 'set', id: xml.attributes.id ?? '', of, sets: members }];
}

function location(cluster: Cluster, xml: Element, names: ReadonlySet<string>, resource: Resource): ConstraintView[] {
  const { id = '', rsc, node, score, role } = xml.attributes;
  const pattern = xml.attributes['rsc-pattern'];
  const concerns = rsc !== undefined ? names.has(rsc) : pattern !== undefined && hasLocation(cluster, resource, xml);
  if (!concerns) return [];
  const base = { kind: 'location' as const, id, resource: rsc ?? pattern ?? '' };
  const isPromoted = (text: string | undefined) => /^(promoted|master)$/i.test(text ?? '');
  if (node !== undefined) return [{ ...base, node, score: score ?? '0', rule: null, promotedOnly: isPromoted(role) }];
  return xml.children
    .filter((child) => child.name === 'rule')
    .map((rule) => ({
      ...base,
      node: null,
      score: rule.attributes.score ?? rule.attributes['score-attribute'] ?? '0',
      rule: ruleText(rule),
      promotedOnly: isPromoted(rule.attributes.role),
    }));
}

/** Whether an `rsc-pattern` location constraint applies to the resource, according to the scheduler's own matching. */
function hasLocation(cluster: Cluster, resource: Resource, xml: Element): boolean {
  return cluster.constraints.locations.some(
    (each) => each.resource.top === resource.top && each.source === xml.attributes.id,
  );
}

/** Formats a rule in pcs syntax, such as `#uname eq node1 and date gt 2024-01-01`. */
function ruleText(rule: Element): string {
  const parts = rule.children.map((child) => {
    const { attribute, operation, value, start, end } = child.attributes;
    if (child.name === 'rule') return `(${ruleText(child)})`;
    if (child.name === 'date_expression')
      return ['date', operation ?? '', start ?? '', end ?? ''].filter((part) => part !== '').join(' ');
    return operation === 'defined' || operation === 'not_defined'
      ? `${operation} ${attribute}`
      : `${attribute} ${operation} ${value}`;
  });
  return parts.join(` ${rule.attributes['boolean-op'] ?? 'and'} `);
}

function colocation(xml: Element, names: ReadonlySet<string>): ConstraintView[] {
  const { id = '', rsc = '', score = 'INFINITY' } = xml.attributes;
  const other = xml.attributes['with-rsc'] ?? '';
  if (!names.has(rsc) && !names.has(other)) return [];
  const role = xml.attributes['rsc-role'] ?? null;
  return [
    { kind: 'colocation', id, resource: rsc, other, score, role, otherRole: xml.attributes['with-rsc-role'] ?? null },
  ];
}

function order(xml: Element, names: ReadonlySet<string>): ConstraintView[] {
  const { id = '', first = '', then = '', kind, score } = xml.attributes;
  if (!names.has(first) && !names.has(then)) return [];
  const firstAction = xml.attributes['first-action'] ?? 'start';
  const thenAction = xml.attributes['then-action'] ?? firstAction;
  const optional = kind === 'Optional' || (kind === undefined && score === '0');
  return [{ kind: 'order', id, first, firstAction, then, thenAction, optional }];
}

function ticket(cluster: Cluster, xml: Element, names: ReadonlySet<string>): ConstraintView[] {
  const { id = '', rsc = '', ticket: name = '' } = xml.attributes;
  if (!names.has(rsc)) return [];
  const state = cluster.tickets.get(name);
  return [{ kind: 'ticket', id, ticket: name, granted: !!state && state.granted && !state.standby }];
}
