/** Rules as pcs prints them: a line for each part, nested by indentation. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { addChild, attributeExpression, dateComparison } from '../elements';
import type { Line } from '../lines';
import { attributesOf, elementWith, required, wordsOf } from '../words';
import { withoutLabels } from './labels';

const DEPTH_MAX = 20;

export const isRuleLine = ({ text }: Line): boolean => /^(?:Rules?|Expression|Date Spec|Duration)(?::| \()/.test(text);

/** Returns a reader of the lines of the rules that belong to `owner`. */
export function ruleReader(owner: Element): (line: Line) => void {
  const open: { rule: Element; indent: number }[] = [];
  return ({ text: given, indent }) => {
    const { text, labels } = withoutLabels(given);
    const [, kind, rest = ''] = required(/^([\w ]+):(.*)$/.exec(text));
    const words = wordsOf(rest);
    // The outermost rule stays open for its expressions, even if the indentation was lost.
    while (open.length > Number(kind !== 'Rule') && required(open.at(-1)).indent >= indent) open.pop();
    const parent = open.at(-1)?.rule;
    if (kind === 'Rule') {
      required(open.length < DEPTH_MAX);
      open.push({ rule: addChild(parent ?? owner, element('rule', { ...labels, ...attributesOf(words) })), indent });
    } else if (kind === 'Expression') addChild(required(parent), expressionOf(words));
    else if (kind !== 'Rules')
      addChild(
        required(parent?.children.at(-1)),
        element(kind === 'Duration' ? 'duration' : 'date_spec', attributesOf(words)),
      );
  };
}

function expressionOf(words: readonly string[]): Element {
  const [first, second = '', ...rest] = words;
  if (first === undefined) return element('date_expression', { operation: 'date_spec' });
  if (first === 'op') return element('op_expression', { name: second, ...attributesOf(rest) });
  if (first === 'resource' && rest.length === 0) {
    const parts = second.split(':').map((part) => part || undefined);
    return elementWith('rsc_expression', {
      class: parts[0],
      provider: parts.length > 2 ? parts[1] : undefined,
      type: parts.at(-1),
    });
  }
  if (first !== 'date') return attributeExpression(words);
  if (second === 'gt' || second === 'lt') return dateComparison(second, rest.join(' '));
  const [start, end] = required(second === 'in_range' && rest)
    .join(' ')
    .split(/ ?\bto\b ?/);
  return elementWith('date_expression', {
    operation: second,
    start: start || undefined,
    end: end === 'duration' ? undefined : end,
  });
}
