import { entryOf } from '../../../../../../kernel/records';
import type { Element } from '../../../../../../world/xml';
import { childNamed } from '../../../../../../xml/walk';
import { idOf, roleToShow } from '../../../resource/find';
import { isTrue } from '../../../text';
import { ruleJson } from '../rule-export';
import { BOOLEAN_OPTIONS, CONSTRAINT_OPTIONS, grouped, type Kind, kindOf, rulesIn, SET_OPTIONS, setsIn } from './kinds';

/** The fields that a constraint without sets begins with, and the attribute of each. */
const SUBJECTS: Readonly<Record<Kind, Readonly<Record<string, string>>>> = {
  location: { resource_id: 'rsc', resource_pattern: 'rsc-pattern', role: 'role' },
  colocation: {
    resource_id: 'rsc',
    with_resource_id: 'with-rsc',
    node_attribute: 'node-attribute',
    resource_role: 'rsc-role',
    with_resource_role: 'with-rsc-role',
    resource_instance: 'rsc-instance',
    with_resource_instance: 'with-rsc-instance',
  },
  order: {
    first_resource_id: 'first',
    then_resource_id: 'then',
    first_action: 'first-action',
    then_action: 'then-action',
    first_resource_instance: 'first-instance',
    then_resource_instance: 'then-instance',
  },
  ticket: { resource_id: 'rsc', role: 'rsc-role' },
};

function attributeValue({ attributes }: Element, name: string): string | boolean | null {
  const value = entryOf(attributes, name);
  if (value === undefined) return null;
  if (BOOLEAN_OPTIONS.includes(name)) return isTrue(value);
  return name.endsWith('role') ? roleToShow(value) : value;
}

function fields(element: Element, names: readonly string[]) {
  return Object.fromEntries(names.map((name) => [name.replaceAll('-', '_'), attributeValue(element, name)]));
}

function attributesJson(constraint: Element, now: number) {
  const kind = kindOf(constraint);
  const options = fields(constraint, CONSTRAINT_OPTIONS[kind]);
  const lifetime = (childNamed(constraint, 'lifetime')?.children ?? []).map((rule) => ruleJson(rule, now));
  if (kind === 'colocation') return { ...options, lifetime };
  if (kind === 'ticket') return { ...fields(constraint, ['ticket']), ...options };
  if (kind === 'order') return options;
  const rules = rulesIn(constraint).map((rule) => ruleJson(rule, now));
  return { ...fields(constraint, ['score', 'node']), rules, lifetime, ...options };
}

function constraintJson(constraint: Element, now: number) {
  const sets = setsIn(constraint).map((set) => ({
    set_id: idOf(set),
    ...fields(set, SET_OPTIONS),
    resources_ids: set.children.map(idOf),
  }));
  const named = Object.entries(SUBJECTS[kindOf(constraint)]).map(([field, name]) => [
    field,
    attributeValue(constraint, name),
  ]);
  return {
    ...(sets.length > 0 ? { resource_sets: sets } : Object.fromEntries(named)),
    attributes: { constraint_id: idOf(constraint), ...attributesJson(constraint, now) },
  };
}

export function constraintsJson(constraints: readonly Element[], now: number): string {
  const lists = grouped(constraints).map(({ kind, hasSets, members }) => [
    hasSets ? `${kind}_set` : kind,
    members.map((constraint) => constraintJson(constraint, now)),
  ]);
  return JSON.stringify(Object.fromEntries(lists), null, 2);
}
