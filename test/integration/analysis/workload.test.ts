import { expect, test } from 'vitest';
import { Workload } from '../../../src/analysis/clients/workload';
import { observe } from '../../../src/analysis/judge/observe';
import { baselineOf, forkOf } from '../../../src/analysis/stress/baseline';
import { startWorld } from '../../../src/lab/worlds/worlds';

const ERASE = 'find /var/www/html -type f ! -name index.html -delete';
const READ_ONLY = 'mount -o remount,ro /var/www/html';
const UP = { isUp: true, mayInterrupt: false };

/** The client writes after each command, in a fork of its own. */
async function workloadsAfter(...commands: string[]): Promise<Workload[]> {
  const { world, observation, topology } = await baselineOf(await startWorld('after-practice-san', 1));
  const sandbox = forkOf(world);
  const workloads: Workload[] = [];
  let workload = new Workload(sandbox.runtime, observation, topology.services);
  for (const command of commands) {
    const { status, stderr } = await sandbox.type({ machine: 'node1', command: `${command} && sleep 1` });
    expect(status, stderr).toBe(0);

    const seen = observe(sandbox.world);
    workload = workload.fork(sandbox.runtime, seen);
    workload.use(seen);
    workloads.push(workload);
  }
  return workloads;
}

test('lost writes count even in an outage, but only for their service and their fork', async () => {
  const [, before, after] = await workloadsAfter('true', 'true', ERASE);
  expect(after?.symptomsOf('web', { isUp: false, mayInterrupt: true })).toMatchObject([
    { kind: 'lost-writes', lost: 2, written: 3 },
  ]);
  expect(after?.symptomsOf('other', UP)).toEqual([]);
  expect(before?.symptomsOf('web', UP)).toEqual([]);
});

test('a service that is up must go on taking writes', async () => {
  const [, workload] = await workloadsAfter('true', READ_ONLY);
  for (const mayInterrupt of [false, true])
    expect(workload?.symptomsOf('web', { ...UP, mayInterrupt })).toMatchObject([{ kind: 'session-broken' }]);
  expect(workload?.symptomsOf('web', { ...UP, isUp: false })).toEqual([]);
  expect(workload?.hasWritten('web')).toBe(true);
  expect(workload?.hasWritten('other')).toBe(false);
});

test('a service that refuses every write has not been tried', async () => {
  const [workload] = await workloadsAfter(READ_ONLY);
  expect(workload?.hasWritten('web')).toBe(false);
  expect(workload?.untried).toHaveLength(1);
});
