/** Gives one table of clusters to each judge: a promise, the trial `weaknesses`, the stress test and a run of the search. */

import { expect, test } from 'vitest';
import { baselineOf, forkOf } from '../../src/analysis/stress/baseline';
import type { FaultOf } from '../../src/analysis/stress/faults';
import { runScenario } from '../../src/analysis/stress/run';
import { judgePromise } from '../../src/lab/grading/promises';
import { promiseOf } from '../../src/lab/grading/testing';
import { weaknessesLeft } from '../../src/lab/grading/weaknesses';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Run } from '../../src/search/run';
import type { World } from '../../src/world/world';

type Fault = FaultOf<'power-off' | 'freeze' | 'split' | 'kill'>;
type Case = readonly [command: string, fault: Fault];

const JUDGES = ['promise', 'weaknesses', 'stress', 'search'] as const;

const POWER_OFF: Fault = { kind: 'power-off', machine: 'node1' };
const FREEZE: Fault = { kind: 'freeze', machine: 'node1' };
const SPLIT: Fault = { kind: 'split', sides: [['node1'], ['node2']] };
const KILL: Fault = { kind: 'kill', resource: 'website' };

const SOUND: readonly Case[] = [
  ['true', POWER_OFF],
  ["echo '* * * * * date > /tmp/stamp' | crontab -", POWER_OFF],
  ['pcs cluster config update totem token=3000 consensus=260000', POWER_OFF],
  ['pcs cluster config update totem token=45000', SPLIT],
  ['pcs stonith update fence pcmk_delay_base="node1:40s;node2:0s"', FREEZE],
  ['pcs resource update website op monitor interval=2min', KILL],
];

const LATE_HARM = '* * * * * ping -c1 node1 || { sleep 100; firewall-cmd --remove-service=http; }';

const WEAK: readonly Case[] = [
  ['pcs property set stonith-enabled=false', SPLIT],
  ['pcs stonith update fence password=wrong', FREEZE],
  ['echo Nonsense > /etc/httpd/conf.d/broken.conf', POWER_OFF],
  ['firewall-cmd --remove-service=http', POWER_OFF],
  ['pcs resource update website op monitor interval=1h', KILL],
  ['pcs resource update website op monitor interval=10s on-fail=block', KILL],
  ['pcs cluster config update totem token=4000000', FREEZE],
  ['pcs property set transition-delay=1h', POWER_OFF],
  ['pcs stonith update fence pcmk_delay_base=2h', FREEZE],
  ['pcs cluster config update totem token=3000 consensus=295000', POWER_OFF],
  ['pcs cluster config update totem token=200000', FREEZE],
  ['pcs cluster config update totem consensus=4000000', FREEZE],
  [`echo '${LATE_HARM}' | crontab -`, POWER_OFF],
];

async function typedOnSpare(world: World, command: string): Promise<World> {
  const sandbox = forkOf(world);
  expect(await sandbox.type({ machine: 'node2', command })).toMatchObject({ status: 0 });
  return sandbox.world;
}

const soundPair = async () => typedOnSpare(await startWorld('after-practice-pair', 1), 'pcs cluster enable --all');

/** What is not judged doesn't pass. `weaknesses` chooses its own faults. */
async function judgesThatPass(command: string, fault: Fault): Promise<string[]> {
  const start = await soundPair();
  const world = await typedOnSpare(start, command);
  const baseline = await baselineOf(world);

  const promise = promiseOf({ served: 'web', oneHolder: 'web', under: [fault.kind], within: 300 });
  const { isWorse } = await judgePromise(promise, world, false);
  const weaknesses = await weaknessesLeft(start, world);
  const { verdict } = await runScenario(baseline, { id: fault.kind, faults: [fault] }, { explain: false });
  const outcome = await new Run(baseline).play({ steps: [{ atMs: 0, action: fault }] });
  expect(verdict).not.toBe('skipped');
  expect(outcome).not.toBeNull();

  const passes = {
    promise: !isWorse,
    weaknesses: weaknesses.length === 0,
    stress: verdict === 'passed',
    search: outcome?.harms.length === 0 && !outcome.isUnfinished,
  };
  return JUDGES.filter((judge) => passes[judge]);
}

test.each(SOUND)('every judge passes a pair after `%s`', async (command, fault) => {
  expect(await judgesThatPass(command, fault)).toEqual(JUDGES);
});

test.each(WEAK)('no judge passes a pair after `%s`', async (command, fault) => {
  expect(await judgesThatPass(command, fault)).toEqual([]);
});

test('the stress test says how late a recovery was, and which timer made it so', async () => {
  const start = await soundPair();
  const world = await typedOnSpare(start, 'pcs cluster config update totem token=200000');
  const scenario = { id: 'freeze', faults: [FREEZE] };

  const { findings } = await runScenario(await baselineOf(world), scenario);
  expect(findings[0]?.text.en).toMatch(/^web takes 4\d\d s to come back/);
  expect(findings[0]?.causes).toContainEqual(expect.objectContaining({ kind: 'long-timer', subject: 'token=200000' }));
});
