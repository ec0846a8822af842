// Each of these clusters looks sound for over half a minute after a fault.
import { expect, test } from 'vitest';
import { forkOf } from '../../../src/analysis/stress/baseline';
import { fencedMachines } from '../../../src/analysis/stress/fencing';
import { Fork } from '../../../src/analysis/stress/fork';
import { perform } from '../../../src/analysis/stress/inject';
import { nextChange } from '../../../src/analysis/stress/look-ahead';
import { promiseBaseline } from '../../../src/lab/grading/check-baseline';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Run } from '../../../src/search/run';
import type { World } from '../../../src/world/world';

const LONG_TOKEN = 'pcs cluster config update totem token=45000';
const SPLIT = { kind: 'split', sides: [['node1'], ['node2']] } as const;

async function configured(start: string, ...commands: string[]): Promise<World> {
  const sandbox = forkOf(await startWorld(start, 1));
  for (const command of commands)
    expect(await sandbox.type({ machine: 'node2', command })).toMatchObject({ status: 0 });
  return sandbox.world;
}

test('a long token hides no split brain from a promise or the search', async () => {
  const world = await configured('after-practice-unfenced', LONG_TOKEN);
  const { detail } = await judgePromise(promiseOf({ oneHolder: 'web', under: ['split'] }), world, false);
  expect(detail.en).toContain('several nodes');

  const outcome = await new Run(await promiseBaseline(world)).play({ steps: [{ atMs: 0, action: SPLIT }] });
  expect(outcome?.harms).toMatchObject([{ kind: 'active-twice' }]);
});

test('the stress test waits for the fencing that follows a long token', async () => {
  const fork = new Fork(await promiseBaseline(await configured('after-practice-pair', LONG_TOKEN)));
  await perform(fork, SPLIT);
  expect(fencedMachines(fork.observer)).toEqual(['node2']);
});

test('a delayed start hides no fence loop', async () => {
  const folder = '/etc/systemd/system/corosync.service.d';
  const world = await configured(
    'after-practice-pair',
    'pcs cluster stop --all && pcs quorum update wait_for_all=0 && pcs cluster start --all --wait=120',
    'pcs cluster enable --all',
    `mkdir -p ${folder} && printf '[Service]\\nExecStartPre=/bin/sleep 60\\n' > ${folder}/delay.conf`,
  );
  const { detail } = await judgePromise(promiseOf({ staysUp: ['node1'], under: ['split'] }), world, false);
  expect(detail.en).toContain('node1 was fenced');
});

test.each([
  ['pair', 'firewall-cmd --remove-service=http', { served: 'web' }, /no answer/],
  ['san', 'find /var/www/html -type f ! -name index.html -delete', { keepsWrites: 'web' }, /confirmed/],
])('in the cluster %s, the clients notice a late `%s`', async (cluster, harm, claim, seen) => {
  const job = `* * * * * ping -c1 node1 || { sleep 100; ${harm}; }`;
  const world = await configured(`after-practice-${cluster}`, `echo '${job}' | crontab -`);
  const { detail } = await judgePromise(promiseOf({ ...claim, under: ['power-off'] }), world, false);
  expect(detail.en).toMatch(seen);
});

test("an idle cluster's housekeeping prolongs no trial", async () => {
  const { world, observation } = await promiseBaseline(await startWorld('after-practice-pair', 1));
  expect(await nextChange(observation, world.now + 1_800_000)).toBeNull();
});
