import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../../engine/view';
import { type CopyView, NO_ROLES, type RolesView } from '../../../../views/role-view';
import { serviceMessages } from './messages';
import { roleGroupsOf } from './role-groups';

const textsOf = (roles: Partial<RolesView>) =>
  roleGroupsOf({ ...EMPTY_VIEW, roles: { ...NO_ROLES, ...roles } }, serviceMessages.en).map(({ text }) => text);

test('two primaries are a split brain only while both run', () => {
  const first: CopyView = {
    machine: 'a',
    system: '1',
    role: 'primary',
    isRunning: true,
    isSync: false,
    lsn: '0/0',
    timeline: 1,
  };
  const beside = (second: Partial<CopyView>) => textsOf({ copies: [first, { ...first, machine: 'b', ...second }] });
  expect(beside({})).toEqual(['split brain: more than one primary']);
  expect(beside({ isRunning: false })).toEqual(['not streaming to b']);
  expect(beside({ role: 'standby', upstream: 'a' })).toEqual(['streaming from a']);
});

test('two masters are a split brain only if they have the same address', () => {
  const first = { machine: 'a', address: '10.0.0.1', state: 'MASTER', priority: 100, hears: [], tracks: [] };
  const beside = (address: string) => textsOf({ routers: [first, { ...first, machine: 'b', address }] });
  expect(beside('10.0.0.1')).toEqual(['split brain: more than one master']);
  expect(beside('10.0.0.2')).toEqual(['a is the master', 'b is the master']);
});
