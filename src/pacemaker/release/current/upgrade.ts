/** The upgrade from the 3.x schemas to 4.0, as observed with `cibadmin --upgrade`. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { withAttributes } from '../../../xml/tree';
import { childNamed, walk } from '../../../xml/walk';
import { parseScore } from '../../scheduler/model/score';
import type { Upgraded } from '../facts/cib';
import { REMOVED_CLASSES, REMOVED_META_ATTRIBUTES, REMOVED_PROPERTY, RENAMED_PROPERTIES } from './removed-syntax';

/** The id prefix of elements that the upgrade adds. */
const ADDED = 'pcmk__3_10_upgrade-';

const SETS = ['cluster_property_set', 'instance_attributes', 'meta_attributes', 'utilization'];

/** Returns what replaces an element, whose children have been rewritten already. */
type Step = (element: Element, notes: string[]) => Element[];

export function upgrade(cib: Element): Upgraded {
  const configuration = childNamed(cib, 'configuration');
  if (!configuration || !cib.attributes['validate-with']?.startsWith('pacemaker-3.')) return { cib, notes: [] };
  const notes: string[] = [];
  const rewrite = (each: Element, step: Step): Element[] =>
    step({ ...each, children: each.children.flatMap((child) => rewrite(child, step)) }, notes);
  const steps = [
    orderSets,
    properties,
    dates,
    metaAttributes,
    resources,
    references(configuration),
    locations,
    pingNodes,
  ];
  const upgraded = steps.reduce((all, step) => all.flatMap((each) => rewrite(each, step)), [configuration]);
  const children = cib.children.flatMap((child) => (child === configuration ? upgraded : [child]));
  return { cib: { ...withAttributes(cib, { 'validate-with': 'pacemaker-4.0' }), children }, notes };
}

function without(owner: Element, ...names: string[]): Element {
  const kept = Object.entries(owner.attributes).filter(([name]) => !names.includes(name));
  return { ...owner, attributes: Object.fromEntries(kept) };
}

/** Puts competing name/value sets last, in order of precedence, and keeps only the pairs that take effect. */
const orderSets: Step = (owner) => {
  if (SETS.includes(owner.name)) {
    const seen = new Set<string | undefined>();
    const isEffective = ({ name, attributes }: Element) =>
      name !== 'nvpair' ||
      'id-ref' in attributes ||
      ('value' in attributes && !seen.has(attributes.name) && seen.add(attributes.name));
    return [{ ...owner, children: owner.children.filter(isEffective) }];
  }
  if (owner.name === 'nvpair' && 'id-ref' in owner.attributes) return [without(owner, 'name')];
  const rank = ({ attributes }: Element) =>
    attributes.id === 'cib-bootstrap-options' ? Number.MAX_SAFE_INTEGER : parseScore(attributes.score);
  const sets = SETS.map((kind) => owner.children.filter(({ name }) => name === kind))
    .filter(({ length }) => length > 1 || owner.name === 'master')
    .flatMap((kind) => kind.sort((a, b) => rank(b) - rank(a)));
  return [{ ...owner, children: [...owner.children.filter((child) => !sets.includes(child)), ...sets] }];
};

const properties: Step = (set, notes) => {
  if (set.name !== 'cluster_property_set') return [set];
  const children = set.children.flatMap((pair) => {
    const { id, name = '', value } = pair.attributes;
    if (name === 'stonith-action' && value === 'poweroff') return [withAttributes(pair, { value: 'off' })];
    const renamed = RENAMED_PROPERTIES.get(name);
    if (name !== REMOVED_PROPERTY) return [renamed ? withAttributes(pair, { name: renamed }) : pair];
    notes.push(`WARNING: Dropping nvpair ${id} because the ${name} property is unsupported`);
    return [];
  });
  return [{ ...set, children }];
};

const dates: Step = (spec, notes) => {
  if (!('moon' in spec.attributes)) return [spec];
  if (spec.name === 'date_spec')
    notes.push(
      `WARNING: Dropping moon attribute from date spec ${spec.attributes.id} because moon phase is no longer supported`,
    );
  return [without(spec, 'moon')];
};

const metaAttributes: Step = (set, notes) => {
  if (set.name !== 'meta_attributes') return [set];
  const children = set.children.filter(({ attributes: { name = '' } }) => {
    const advice = REMOVED_META_ATTRIBUTES.get(name);
    if (advice)
      notes.push(
        `WARNING: Dropping ${name} meta-attribute from ${set.attributes.id} because it is no longer supported. ${advice}`,
      );
    return !advice;
  });
  return [{ ...set, children }];
};

/** Turns `master` into a promotable clone, and drops the resources that cannot be expressed any more. */
const resources: Step = (resource, notes) => {
  const { name, attributes, children } = resource;
  const { id, class: standard = '', masters } = attributes;
  const drop = (note: string) => {
    notes.push(note);
    return [];
  };
  if (REMOVED_CLASSES.includes(standard) && (name === 'primitive' || name === 'template'))
    return drop(
      `WARNING: Dropping ${name === 'template' ? name : 'resource'} ${id} because ${standard} resources are no longer supported`,
    );
  if (childNamed(resource, 'rkt'))
    return drop(`WARNING: Dropping bundle resource ${id} because rkt containers are no longer supported`);
  if (masters !== undefined) return [withAttributes(without(resource, 'masters'), { 'promoted-max': masters })];
  if (!['group', 'clone', 'master'].includes(name)) return [resource];
  if (!childNamed(resource, 'primitive') && !childNamed(resource, 'group'))
    return drop(`INFO: Dropping ${name === 'group' ? name : 'clone'} ${id} because it would become empty`);
  if (name !== 'master') return [resource];
  const setId = `${ADDED}promotable-legacy-${id}-meta_attributes`;
  const pair = element('nvpair', { id: `${setId}-promotable`, name: 'promotable', value: 'true' });
  return [
    element('clone', attributes, [element('meta_attributes', { id: setId, score: 'INFINITY' }, [pair]), ...children]),
  ];
};

/** Drops the constraints and tags that refer to dropped resources. */
function references(original: Element): Step {
  const ids = (root: Element) => new Set([...walk(root)].map(({ attributes }) => attributes.id));
  const before = ids(childNamed(original, 'resources') ?? original);
  return (configuration) => {
    if (configuration.name !== 'configuration') return [configuration];
    const after = ids(childNamed(configuration, 'resources') ?? configuration);
    const isDropped = (id: string | undefined) => before.has(id) && !after.has(id);
    const prune = (each: Element): Element[] => {
      const { id, rsc, first, then, 'with-rsc': primary } = each.attributes;
      const named = each.name.endsWith('_ref') ? [id] : [rsc, first, then, primary];
      if (named.some(isDropped)) return [];
      const children = each.children.flatMap(prune);
      const isEmptied = children.length === 0 && each.children.length > 0;
      return isEmptied && configuration.children.indexOf(each) < 0 ? [] : [{ ...each, children }];
    };
    const sections = configuration.children.flatMap((each) =>
      ['constraints', 'tags'].includes(each.name) ? prune(each) : [each],
    );
    return [{ ...configuration, children: sections }];
  };
}

/** Gives each rule a location constraint of its own, and folds lifetimes into the rules. */
const locations: Step = (constraint) => {
  const lifetime = childNamed(constraint, 'lifetime');
  const rest = constraint.children.filter(({ name }) => name !== 'lifetime' && name !== 'rule');
  if (constraint.name !== 'rsc_location') return [lifetime ? { ...constraint, children: rest } : constraint];
  const { id, node, score = '' } = constraint.attributes;
  const rules = constraint.children.filter(({ name }) => name === 'rule');
  if (!lifetime && rules.length < 2) return [constraint];
  if (node !== undefined) {
    const ruleId = `${ADDED}${id}-node-score-rule`;
    const test = element('expression', { id: `${ruleId}-expr`, attribute: '#uname', operation: 'eq', value: node });
    rules.push(element('rule', { id: ruleId, score }, [test]));
  }
  return rules.map((rule, at) => {
    const own = rules.length > 1 ? `${ADDED}${id}-${at + 1}` : (id ?? '');
    const limited = lifetime
      ? element('rule', { id: `${ADDED}${own}-lifetime-and-rule`, 'boolean-op': 'and' }, [
          rule,
          ...copies(lifetime.children, at),
        ])
      : rule;
    return {
      ...withAttributes(without(constraint, 'node', 'score'), { id: own }),
      children: [...copies(rest, at), limited],
    };
  });
};

/** An id may be defined only once, so all but the first copy refer to it. */
const copies = (elements: readonly Element[], copy: number): readonly Element[] =>
  copy === 0 ? elements : elements.map(({ name, attributes }) => element(name, { 'id-ref': attributes.id ?? '' }));

/** A ping node becomes a member that is banned from running anything. */
const pingNodes: Step = (configuration) => {
  const nodes = configuration.name === 'configuration' ? childNamed(configuration, 'nodes') : undefined;
  const pings = nodes?.children.filter(({ attributes }) => attributes.type === 'ping') ?? [];
  if (pings.length === 0) return [configuration];
  const bans = pings.map(({ attributes: { uname = '' } }) =>
    element('rsc_location', {
      id: `${ADDED}ping-node-ban-${uname}`,
      'rsc-pattern': '.*',
      node: uname,
      score: '-INFINITY',
      'resource-discovery': 'never',
    }),
  );
  const children = configuration.children.map((section) => {
    if (section.name === 'constraints') return { ...section, children: [...section.children, ...bans] };
    const members = section.children.map((node) =>
      pings.includes(node) ? withAttributes(node, { type: 'member' }) : node,
    );
    return { ...section, children: members };
  });
  return [{ ...configuration, children }];
};
