import { expect, test } from 'vitest';
import { entrancesOf } from './endpoints';
import { colocation, configured, DISABLED, group, primitive } from './testing';

const VIP = primitive('vip', 'IPaddr2', { ip: '10.0.0.1' });
const OTHER = primitive('other', 'IPaddr2', { ip: '10.0.0.2' });
const SITE = primitive('site', 'apache');
const CLOSED = primitive('site', 'apache', {}, DISABLED);
const DB = primitive('db', 'mysql');
const BESIDE = [colocation('site', 'vip')];

test.each([
  ['a group', [group('web', VIP, SITE), DB], [], ['web']],
  ['a colocated server', [VIP, OTHER, SITE], BESIDE, ['vip site', 'other']],
  ['a forgotten colocation', [VIP, SITE], [], ['vip site']],
  ['two addresses that a server could be meant for', [VIP, OTHER, SITE], [], ['vip', 'other']],
  ['one address in use and one idle', [VIP, OTHER, SITE, DB], BESIDE, ['vip site', 'other db']],
  ['a disabled member', [group('web', VIP, CLOSED)], [], ['web site']],
  ['a disabled server beside the address', [VIP, CLOSED], BESIDE, ['vip site']],
  ['a disabled server elsewhere', [VIP, CLOSED], [], ['vip']],
  ["booth's own address", [group('booth', VIP, primitive('daemon', 'booth-site'))], [], []],
])('what must answer at each address, with %s', (_, resources, constraints, expected) => {
  const entrances = entrancesOf(configured(resources, constraints));
  expect(entrances.map(({ bound }) => bound.map(({ id }) => id).join(' '))).toEqual(expected);
});
