import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { Costs } from './Costs';
import { numbered, ordersView } from './testing';

// The real settings need a document.
vi.mock('../../../shared/state/settings', () => ({ useSettings: () => 'en' }));
vi.mock('../../../messages', () => ({ useMessages: ({ en }: { en: unknown }) => en }));

test.each([
  ['safe', ['0', '0']],
  ['unknown', ['?', '?', '2']],
] as const)('two %s orders are counted as %j', (state, counts) => {
  const costs = { ...ordersView(numbered(1, 2, { state }), []).costs, waitedMs: null };
  const markup = renderToStaticMarkup(createElement(Costs, { costs, isStopped: false }));

  expect(markup.match(/(?<=<b>)[^<]+/g)).toEqual(counts);
});
