import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { withLatitude } from './amounts';

const pair = await startWorld('after-practice-pair', 1);

test.each([
  ['resource apache', 'meta migration-threshold', '3', ['< 9']],
  ['resource apache', 'meta failure-timeout', '60s', ['> 0', '< 180']],
  ['resource apache', 'meta failure-timeout', '1s', ['> 0', '< 3']],
  ['cluster', 'property stonith-timeout', '10min', ['> 200']],
  ['cluster', 'property stonith-timeout', '30s', ['< 60']],
  ['cluster', 'property stonith-action', 'off', []],
])('%s: %s=%s may be %j', (subject, key, value, bounds) => {
  expect(withLatitude({ subject, key, value, label: '' }, pair).map((each) => each.value)).toEqual(bounds);
});
