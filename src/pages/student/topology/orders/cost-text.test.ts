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
