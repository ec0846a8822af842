import type { Element } from '../../../../world/xml';
import { cleanId, type IdMaker } from '../cib/ids';
import { newElement } from '../cib/nvset';
import type { RuleProfile } from '../profile/course/rules';
import type { Expression, Option } from './parse';

/** A rule's element. `attributes` has its id, and what else its owner gives it. */
export function ruleElement(
  expression: Expression,
  { id, ...attributes }: { readonly id: string } & Readonly<Record<string, string>>,
  ids: IdMaker,
  profile: RuleProfile,
): Element {
  const [operator, parts] = 'parts' in expression ? [expression.kind, expression.parts] : ['and', [expression]];
  const children = parts.map((part) => expressionElement(part, id, ids, profile));
  return newElement('rule', { id, 'boolean-op': operator, ...attributes }, children);
}

function expressionElement(expression: Expression, rule: string, ids: IdMaker, profile: RuleProfile): Element {
  switch (expression.kind) {
    case 'and':
    case 'or':
      return ruleElement(expression, { id: ids.make(`${rule}-rule`), ...profile.unusedScore('0') }, ids, profile);
    case 'resource': {
      const { standard, provider, type } = expression;
      const named = [standard, provider, type].filter((part) => part !== '');
      const attributes: Record<string, string> = { id: ids.make(cleanId([`${rule}-rsc`, ...named].join('-'))) };
      if (standard !== '') attributes.class = standard;
      if (provider !== '') attributes.provider = provider;
      if (type !== '') attributes.type = type;
      return newElement('rsc_expression', attributes);
    }
    case 'op': {
      const attributes: Record<string, string> = {
        id: ids.make(`${rule}-op-${expression.name}`),
        name: expression.name,
      };
      if (expression.interval !== null) attributes.interval = expression.interval;
      return newElement('op_expression', attributes);
    }
    case 'defined':
    case 'not_defined': {
      const { attribute, kind: operation } = expression;
      return newElement('expression', { id: ids.make(`${rule}-expr`), attribute, operation });
    }
    case 'compare': {
      const { attribute, operation, type, value } = expression;
      const typed: Record<string, string> = type === null ? {} : { type };
      return newElement('expression', { id: ids.make(`${rule}-expr`), attribute, operation, value, ...typed });
    }
    default:
      return dateElement(expression, ids.make(`${rule}-expr`), ids);
  }
}

function dateElement(
  expression: Extract<Expression, { kind: 'date' | 'range' | 'spec' }>,
  id: string,
  ids: IdMaker,
): Element {
  const optionsOf = (options: readonly Option[], suffix: string): Record<string, string> => ({
    ...Object.fromEntries(options),
    id: ids.make(`${id}-${suffix}`),
  });
  if (expression.kind === 'date') {
    const side = expression.operation === 'gt' ? 'start' : 'end';
    return newElement('date_expression', { id, operation: expression.operation, [side]: expression.date });
  }
  if (expression.kind === 'spec') {
    const spec = newElement('date_spec', optionsOf(expression.options, 'datespec'));
    return newElement('date_expression', { id, operation: 'date_spec' }, [spec]);
  }
  const attributes: Record<string, string> = { id, operation: 'in_range' };
  if (expression.start !== null) attributes.start = expression.start;
  if (expression.end !== null) attributes.end = expression.end;
  const children = expression.duration ? [newElement('duration', optionsOf(expression.duration, 'duration'))] : [];
  return newElement('date_expression', attributes, children);
}
