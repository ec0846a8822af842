import { expect, test } from 'vitest';
import { costSentences } from './cost-text';
import { numbered, ordersView } from './testing';

test.each([
  ['safe', 'None is lost.'],
  ['at-risk', '2 are at risk. None is lost.'],
  ['unknown', '2 cannot be read now.'],
  ['lost', '2 are lost.'],
] as const)('two %s orders: %s', (state, text) => {
  const view = ordersView(numbered(1, 2, { state }), []);
  expect(costSentences(view, 'en').join(' ')).toBe(`2 orders were confirmed. ${text}`);
});

test('the customers’ wait is told unless it is the outage that the client tells', () => {
  const view = ordersView(numbered(1, 2), []);
  const textBeside = (toldMs: number) =>
    costSentences({ ...view, costs: { ...view.costs, waitedMs: 9000 } }, 'en', toldMs).join(' ');

  expect(textBeside(9400)).not.toContain('waited');
  expect(textBeside(28)).toContain('waited');
});
