import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../engine/view';
import type { ClientView } from '../../../views/cluster-view';
import { clientText } from './client-text';

const CLIENT: ClientView = {
  address: '10.0.0.100',
  port: 80,
  client: 'host',
  servedBy: 'node1',
  holders: ['node1'],
  problem: null,
  downSince: null,
  lastOutage: { from: 0, to: 28 },
};

test('only the details recall an outage that is over', () => {
  expect(clientText(CLIENT, EMPTY_VIEW, 'en', true).note).toMatch(/28.ms/);
  expect(clientText(CLIENT, EMPTY_VIEW, 'en', false).note).toBe('');
});

test('a client that is answered from a cache gets a warning, not a cross', () => {
  const cached = { ...CLIENT, servedBy: null, cachedBy: 'node1' };
  expect(clientText(cached, EMPTY_VIEW, 'en')).toMatchObject({ mark: 'warning', status: 'node1 answers.' });
});
