// The expectations come from docs/reference/checks.md and docs/reference/lab-yaml.md.
import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import { startWorld } from '../worlds/worlds';
import { failureOf } from './checks';
import { tinyLab, typed } from './testing';

const pair = await startWorld('after-practice-pair', 1);

async function passes(fields: object, world: World): Promise<boolean> {
  const [goal] = tinyLab([{ checks: [{ ...fields, otherwise: 'No.' }] }]).goals;
  return (await failureOf(goal!.checks[0]!, world)) === null;
}

test.each([
  [{ run: '(exit 3)', status: 3 }, true],
  [{ run: 'false', status: 3 }, false],
  [{ run: 'true', status: 3 }, false],
  [{ run: 'echo a; echo b', shows: '^b$' }, true],
  [{ run: 'echo ab', shows: '^b$' }, false],
  [{ run: 'echo b; false', shows: 'b' }, false],
  [{ run: 'echo b >&2', shows: 'b' }, false],
  [{ run: 'cat /etc/shadow' }, true],
  [{ run: 'cat /etc/shadow', user: 'nobody' }, false],
  [{ run: 'sleep 4', limit: 5 }, true],
  [{ run: 'sleep 6', limit: 5 }, false],
  [{ run: 'sleep 59' }, true],
  [{ run: 'sleep 61' }, false],
  [{ run: 'hostname', machine: 'runs(web)', shows: 'node1' }, true],
  [{ run: 'hostname', machine: 'spare(web)', shows: 'node2' }, true],
  [{ run: 'true', machine: 'runs(absent)' }, false],
])('the probe %j passes: %s', async (probe, expected) => {
  expect(await passes({ probe: { machine: 'node1', ...probe } }, pair)).toBe(expected);
});

test.each([0, 1, 255])('a probe that wants status %i fails on a machine that is off', async (status) => {
  const world = await typed(pair, 'virsh destroy node2', 'host');
  expect(await passes({ probe: { machine: 'node2', run: `(exit ${status})`, status } }, world)).toBe(false);
});

test.each([
  [{ fenceable: 'node3' }, false],
  [{ fenceable: { node: 'node2', despite: { kind: 'fence', machine: 'node1', state: 'fails' } } }, true],
  [{ fenceable: { node: 'node2', despite: { kind: 'fence', machine: 'node2', state: 'fails' } } }, false],
  [{ mayRun: { resource: 'web', on: 'node3' } }, false],
  [{ startsBefore: ['vip', 'website'] }, true],
  [{ startsBefore: ['vip', 'website', 'fence'] }, false],
  [{ startsBefore: ['vip', 'absent'] }, false],
  [{ servedAt: { from: 'host', address: '192.168.90.200' } }, true],
  [{ servedAt: { from: 'host', address: '192.168.90.201' } }, false],
  [{ servedAt: { from: 'host', address: '192.168.90.200:81' } }, false],
  [{ servedAt: { from: 'host', address: 'http://192.168.90.200/' } }, true],
  [{ servedAt: { from: 'host', address: 'http://192.168.90.200/absent' } }, false],
])('the behaviour %j passes: %s', async (check, expected) => {
  expect(await passes(check, pair)).toBe(expected);
});

test.each([
  { fenceable: 'all' },
  { survives: ['power-off'] },
  { withstands: ['reset', 'reset'] },
  { takesOver: { resource: 'web', on: 'all' } },
  { mayRun: { resource: 'web', on: 'node1' } },
])('%j does not pass for lack of a cluster', async (check) => {
  expect(await passes(check, await startWorld('ready', 1))).toBe(false);
});

test.each(['website', 'fence'])('the disabled resource %s does not work', async (works) => {
  const world = await typed(pair, `crm_resource -r ${works} --meta -p target-role -v Stopped && sleep 5`);
  expect(await passes({ works }, pair)).toBe(true);
  expect(await passes({ works }, world)).toBe(false);
});
