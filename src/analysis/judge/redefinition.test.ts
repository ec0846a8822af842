// "Limits" in docs/reference/judge.md says when a client learns anew what is right.
import { expect, test } from 'vitest';
import { isContentRedefined, isRedefined } from './redefinition';
import { DISABLED, group, primitive, serviceOf } from './testing';

const MOUNT = { device: '/dev/sdb', directory: '/srv' };
const MEMBERS = { mount: primitive('mount', 'Filesystem', MOUNT), site: primitive('site', 'apache') };

const webWith = (change: Record<string, string>) =>
  serviceOf(group('web', ...Object.values({ ...MEMBERS, ...change })));

test.each<[string, Record<string, string>, anyMember: boolean, content: boolean]>([
  ['no change', {}, false, false],
  ['a meta attribute', { site: primitive('site', 'apache', {}, { priority: '5' }) }, false, false],
  ['a new member that serves nothing', { job: primitive('job') }, true, false],
  ['another server', { site: primitive('site', 'nginx') }, true, true],
  ['another disk', { mount: primitive('mount', 'Filesystem', { ...MOUNT, device: '/dev/sdc' }) }, true, true],
  ['disabling the service', { mount: primitive('mount', 'Filesystem', MOUNT, DISABLED) }, true, true],
])('whether the clients forget after %s', (_, change, anyMember, content) => {
  expect(isRedefined(webWith({}), webWith(change))).toBe(anyMember);
  expect(isContentRedefined(webWith({}), webWith(change))).toBe(content);
});
