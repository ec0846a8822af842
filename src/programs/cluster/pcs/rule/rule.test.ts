import { expect, test } from 'vitest';
import { IdMaker } from '../cib/ids';
import { newElement } from '../cib/nvset';
import { rules } from '../profile/course/rules';
import { readRule } from './check';
import { ruleElement } from './element';

test('and and or bind alike', () => {
  const { expression, reports } = readRule('resource ::A or resource ::B and resource ::C', 'rsc', rules);
  expect(reports).toEqual([]);
  if (!expression) throw new Error('no expression');
  const rule = ruleElement(expression, { id: 's' }, new IdMaker(newElement('cib')), rules);
  expect(rule.attributes['boolean-op']).toBe('and');
  expect(rule.children.map((child) => child.name)).toEqual(['rule', 'rsc_expression']);
});

test('a rule that ends too early is pointed at', () => {
  const { reports } = readRule('date gt', 'rsc', rules);
  expect(reports[0]?.message).toContain('line 1 column 8\n  date gt\n  -------^');
});
