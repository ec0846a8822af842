import { expect, test } from 'vitest';
import { RecoveryWatch } from '../analysis/recovery/watch';
import type { World } from '../world/world';
import { assessed, type Clients } from './clients';

const working = (id: string) => ({ service: { id }, isUp: true, missing: null });

test.each([
  ['works', {}, []],
  ['runs without answering', { isUp: false }, ['db']],
  ['answers without one of its members', { missing: 'backup' }, ['db']],
  ['is disabled', { service: { id: 'db', isDisabled: true } }, ['db']],
])('what clients miss if one of their services %s', (_, change, missed) => {
  const services = [working('web'), { ...working('db'), ...change }, { ...working('unused'), isUp: false }];
  const clients = { expected: [{ id: 'web' }, { id: 'db' }], observation: { services } } as unknown as Clients;
  const watch = RecoveryWatch.from({ now: 0 } as World);

  expect(assessed(clients, watch).down.map(({ id }) => id)).toEqual(missed);
});
