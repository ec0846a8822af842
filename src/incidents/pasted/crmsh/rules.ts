/** Rules in crmsh's syntax. The readers take their words off the front of the list. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { attributeExpression, dateComparison } from '../elements';
import { attributesOf, isPair, required, unquoted } from '../words';

const DATE_FIELD = /^(?:start|end|seconds|minutes|hours|(?:month|week|year)?days|weeks|months|(?:week)?years|moon)=/;

export function takeWhile(words: string[], isWanted: (word: string) => boolean): string[] {
  const end = words.findIndex((word) => !isWanted(word));
  return words.splice(0, end < 0 ? words.length : end);
}

/** `$id=x`, `$id-ref=x` and `$role=x`. */
export const takeDollarFields = (words: string[]): Record<string, string> =>
  attributesOf(takeWhile(words, (word) => /^\$(?:id|id-ref|role)=/.test(word)).map((word) => word.slice(1)));

/** The word before a colon, such as a score or an id. */
export const takeLabel = (words: string[]): string | undefined =>
  words[0]?.endsWith(':') && !isPair(words[0]) ? words.shift()?.slice(0, -1) : undefined;

export function scoreOf(label = ''): string | null {
  const score = label.replace(/(?:inf(?:inity)?|mandatory)$/i, 'INFINITY').replace(/^advisory$/i, '0');
  return /^[+-]?(?:\d+|INFINITY)$/.test(score) ? score : null;
}

/** What follows the word `rule`. */
export function takeRule(words: string[]): Element {
  const rule = element('rule', takeDollarFields(words));
  if (rule.attributes['id-ref']) return rule;
  const label = takeLabel(words) ?? 'inf';
  const score = scoreOf(label);
  Object.assign(rule.attributes, score === null ? { 'score-attribute': label } : { score });
  rule.children.push(takeExpression(words));
  const [operator] = words;
  if (operator !== 'and' && operator !== 'or') return rule;
  rule.attributes['boolean-op'] = operator;
  while (words[0] === 'and' || words[0] === 'or') {
    required(words.shift() === operator);
    rule.children.push(takeExpression(words));
  }
  return rule;
}

function takeExpression(words: string[]): Element {
  if (words[0] === 'date') return takeDate(words);
  const expression = attributeExpression(words.splice(0, /^(?:not_)?defined$/.test(words[0] ?? '') ? 2 : 3));
  const [, source, value] = /^(param|meta)\{(.+)\}$/.exec(expression.attributes.value ?? '') ?? [];
  if (source) Object.assign(expression.attributes, { 'value-source': source, value });
  return expression;
}

function takeDate(words: string[]): Element {
  const [, operation = ''] = words.splice(0, 2);
  if (operation === 'gt' || operation === 'lt') return dateComparison(operation, unquoted(required(words.shift())));
  const { start, end, ...fields } = attributesOf(takeWhile(words, (word) => DATE_FIELD.test(word)));
  if (/^(?:date_)?spec$/.test(operation))
    return element('date_expression', { operation: 'date_spec' }, [element('date_spec', fields)]);
  required(/^in(?:_range)?$/.test(operation) && (start ?? end));
  const duration = Object.keys(fields).length > 0 ? [element('duration', fields)] : [];
  return element('date_expression', { operation: 'in_range', ...(start && { start }), ...(end && { end }) }, duration);
}
