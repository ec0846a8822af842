import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import { type Kill, nextKills, RESOURCE_KILLED } from './kills';

const SITE = { resource: 'site', machine: 'a' };
const DB = { resource: 'db', machine: 'a' };
const ELSEWHERE = { resource: 'site', machine: 'b' };

function afterEntry(kills: Kill[], kind: string, facts: object) {
  const machines = { a: { pacemaker: { executor: { history: { site: { type: 'httpd' } } } } } };
  const worldWith = (...history: object[]) => ({ machines, history, sequence: history.length }) as unknown as World;
  return nextKills(kills, worldWith(), worldWith({ id: 0, kind, machine: 'a', facts }));
}

test.each([
  [RESOURCE_KILLED, { resource: 'site:1' }, [DB, SITE]],
  ['fault.process', { what: 'site', signal: 'KILL' }, [DB, SITE]],
  ['fault.process', { what: 'site', signal: 'CONT' }, [DB]],
])('what is dead after %s %j', (kind, facts, dead) => {
  expect(afterEntry([DB], kind, facts)).toEqual(dead);
});

test.each([
  ['resource.started', { resource: 'site' }, [DB]],
  ['resource.promoted', { resource: 'db:0' }, [SITE]],
  ['resource.demoted', { resource: 'db' }, [SITE]],
  ['resource.failed', { resource: 'site' }, [SITE, DB]],
  ['unit.started', { unit: 'httpd.service' }, [DB]],
  ['unit.started', { unit: 'sshd.service' }, [SITE, DB]],
  ['power.off', {}, []],
  ['power.on', {}, []],
])('what stays dead after %s %j', (kind, facts, dead) => {
  expect(afterEntry([ELSEWHERE, SITE, DB], kind, facts)).toEqual([ELSEWHERE, ...dead]);
});
