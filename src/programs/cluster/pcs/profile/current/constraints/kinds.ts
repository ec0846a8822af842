/** What the three output formats need to know about constraints. */
import { entryOf } from '../../../../../../kernel/records';
import type { Element } from '../../../../../../world/xml';
import { constraintsOf } from '../../../constraint/common';
import { ruleState } from '../../../constraint/effect';
import { roleToShow } from '../../../resource/find';
import { isTrue } from '../../../text';

/** In the order in which they are listed. */
export const KINDS = ['location', 'colocation', 'order', 'ticket'] as const;
export type Kind = (typeof KINDS)[number];

export const kindOf = (constraint: Element) => constraint.name.replace('rsc_', '') as Kind;
export const setsIn = (constraint: Element) => constraint.children.filter((child) => child.name === 'resource_set');
export const rulesIn = (constraint: Element) => constraint.children.filter((child) => child.name === 'rule');

/** The constraints of some kinds. Those whose rules have all expired are left out, unless `now` is null. */
export function constraintsToList(cib: Element, kinds: readonly Kind[], now: number | null): Element[] {
  return constraintsOf(cib).children.filter((constraint) => {
    const rules = rulesIn(constraint);
    const isExpired = now !== null && rules.length > 0 && rules.every((rule) => ruleState(rule, now) === 'expired');
    return kinds.includes(kindOf(constraint)) && !isExpired;
  });
}

/** Each kind, first without and then with sets. */
export function grouped(constraints: readonly Element[]): { kind: Kind; hasSets: boolean; members: Element[] }[] {
  return KINDS.flatMap((kind) =>
    [false, true].map((hasSets) => ({
      kind,
      hasSets,
      members: constraints.filter((each) => kindOf(each) === kind && setsIn(each).length > 0 === hasSets),
    })),
  );
}

export const SET_OPTIONS = ['sequential', 'require-all', 'ordering', 'action', 'role', 'score', 'kind'];

export const CONSTRAINT_OPTIONS: Readonly<Record<Kind, readonly string[]>> = {
  location: ['resource-discovery'],
  colocation: ['score', 'influence'],
  order: ['symmetrical', 'require-all', 'score', 'kind'],
  ticket: ['loss-policy'],
};

export const BOOLEAN_OPTIONS = ['sequential', 'require-all', 'symmetrical'];

/** `name=value` for those of the attributes that are set. Booleans become 0 or 1. */
export function optionWords({ attributes }: Element, names: readonly string[]): string[] {
  return names.flatMap((name) => {
    const value = entryOf(attributes, name);
    if (value === undefined) return [];
    return `${name}=${BOOLEAN_OPTIONS.includes(name) ? Number(isTrue(value)) : name === 'role' ? roleToShow(value) : value}`;
  });
}
