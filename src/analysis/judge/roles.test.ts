// OCF's exit codes: 0 is success, 7 not running, 8 running promoted and 9 failed while promoted.
import { expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import { failedOn, haveSameRoles, holderOf, roleOn, runsOn } from './roles';
import { clone, group, primitive, serviceOf } from './testing';

/** `results` has an operation and its exit code for each resource. */
function node(results: Record<string, string>, rest = {}, record = 'last_0'): Machine {
  const history = Object.entries(results).map(([id, result]) => {
    const [operation, code] = result.split(' ');
    const attributes = { operation, 'rc-code': code, 'call-id': '1' };
    return [id, { parameters: {}, operations: { [`${id}_${record}`]: { attributes } } }];
  });
  const executor = { history: Object.fromEntries(history), recurring: {}, running: [], ...rest };
  return { power: 'running', pacemaker: { executor } } as unknown as Machine;
}

const monitored = (resource: string, lastRc: number) => ({ recurring: { monitor: { resource, lastRc } } });
const busy = (resource: string, operation: string) => ({ running: [{ resource, operation }] });
const MEMBERS = group('both', primitive('a'), primitive('b'));

test.each([
  ['start 0', {}, 'started'],
  ['start 1', {}, null],
  ['promote 0', {}, 'promoted'],
  ['promote 1', {}, null],
  ['demote 0', {}, 'started'],
  ['monitor 8', {}, 'promoted'],
  ['monitor 7', {}, null],
  ['start 0', monitored('a', 7), null],
  ['start 0', monitored('b', 7), 'started'],
  ['promote 0', monitored('a', 8), 'promoted'],
  ['promote 0', monitored('a', 9), null],
  ['start 0', busy('a', 'stop'), null],
  ['start 0', busy('a', 'monitor'), 'started'],
])('after %s, with %j, the role is %s', (result, rest, role) => {
  expect(roleOn(node({ a: result }, rest), 'a')).toBe(role);
});

test('a frozen node runs nothing', () => {
  expect(roleOn({ ...node({ a: 'start 0' }), power: 'paused' }, 'a')).toBeNull();
});

test.each([
  ['start 0', 'start 0', true, false],
  ['start 0', 'promote 0', true, true],
  ['start 1', 'promote 0', false, false],
  ['start 0', 'monitor 7', false, false],
])('members after %s and %s run a group (%s) or a promotable clone (%s)', (a, b, plain, promotable) => {
  expect(runsOn(node({ a, b }), serviceOf(MEMBERS))).toBe(plain);
  expect(runsOn(node({ a, b }), serviceOf(clone('db', MEMBERS, { promotable: 'true' })))).toBe(promotable);
});

test('the holder is the promoted instance, or else one that runs', () => {
  const nodes = [node({}), node({ 'a:0': 'start 0' }), node({ 'a:10': 'promote 0' })];
  expect(holderOf(nodes, 'a')).toBe(nodes[2]);
  expect(holderOf(nodes.slice(0, 2), 'a')).toBe(nodes[1]);
});

test.each<[Record<string, string>, string | undefined]>([
  [{ a: 'monitor 0', b: 'monitor 8' }, undefined],
  [{ a: 'monitor 0', 'b:1': 'start 1' }, 'b'],
  [{ other: 'start 1' }, undefined],
])('with the unexpected results %j, the failed member is %s', (results, failed) => {
  expect(failedOn(node(results, {}, 'last_failure_0'), serviceOf(MEMBERS))?.id).toBe(failed);
});

test.each<[object, boolean]>([
  [busy('a', 'monitor'), true],
  [busy('a', 'stop'), false],
  [monitored('a', 7), false],
  [{ history: {} }, false],
])('the change %j keeps the roles: %s', (change, expected) => {
  const { executor } = node({ a: 'start 0' }).pacemaker!;
  expect(haveSameRoles(executor, { ...executor, ...change })).toBe(expected);
});
