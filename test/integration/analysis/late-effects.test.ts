// Each of these clusters looks sound for over half a minute after a fault.
import { expect, test } from 'vitest';
import { attribute } from '../../../src/analysis/causes/attribution';
import { recheck } from '../../../src/analysis/causes/recheck';
import { fencingCauses } from '../../../src/analysis/diagnosis/fencing';
import { nextChange } from '../../../src/analysis/recovery/look-ahead';
import { RecoveryWatch } from '../../../src/analysis/recovery/watch';
import { type Baseline, baselineOf, forkOf } from '../../../src/analysis/stress/baseline';
import { fencedMachines } from '../../../src/analysis/stress/fencing';
import { Fork } from '../../../src/analysis/stress/fork';
import { perform } from '../../../src/analysis/stress/inject';
import { runScenario } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import type { Fault } from '../../../src/faults/fault';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf } from '../../../src/lab/grading/testing';
import { coldStart } from '../../../src/lab/grading/weaknesses/cold-start';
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

test.each([45_000, 350_000])('a token of %i ms hides no split brain from a promise or the search', async (token) => {
  const world = await configured('after-practice-unfenced', `pcs cluster config update totem token=${token}`);
  const { detail } = await judgePromise(promiseOf({ oneHolder: 'web', under: ['split'] }), world, false);
  expect(detail.en).toContain('several nodes');

  const outcome = await new Run(await baselineOf(world)).play({ steps: [{ atMs: 0, action: SPLIT }] });
  expect(outcome?.harms).toMatchObject([{ kind: 'active-twice' }]);
});

test('the stress test waits for the fencing that follows a long token', async () => {
  const fork = new Fork(await baselineOf(await configured('after-practice-pair', LONG_TOKEN)));
  await perform(fork, SPLIT);
  expect(fencedMachines(fork.observer)).toEqual(['node2']);
});

test.each([60, 500])('a start that is delayed by %i s hides no fence loop', async (seconds) => {
  const folder = '/etc/systemd/system/corosync.service.d';
  const world = await configured(
    'after-practice-pair',
    'pcs cluster stop --all && pcs quorum update wait_for_all=0 && pcs cluster start --all --wait=120',
    'pcs cluster enable --all',
    `mkdir -p ${folder} && printf '[Service]\\nTimeoutStartSec=900\\nExecStartPre=/bin/sleep ${seconds}\\n' > ${folder}/delay.conf`,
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
  const { world, observation } = await baselineOf(await startWorld('after-practice-pair', 1));
  expect(await nextChange(observation, world.now + 1_800_000)).toBeNull();
});

const HUGE_TOKEN = 'pcs cluster config update totem token=4000000';
const splitIn = (baseline: Baseline) => runScenario(baseline, { id: 'split', faults: [SPLIT] }, { explain: false });

test.each([
  ['unfenced', HUGE_TOKEN, 'membership'],
  ['unfenced', 'pcs cluster config update totem token=600000', 'membership'],
  ['unfenced', 'pcs cluster config update totem consensus=2000000000', 'membership'],
  ['unfenced', 'pcs property set transition-delay=1h', 'Pacemaker'],
  [
    'pair',
    'for id in $(pcs stonith config | grep Resource: | cut -d: -f2 | cut -d"(" -f1); do pcs stonith update $id pcmk_delay_base=2h; done',
    'fencing',
  ],
])('the cluster %s passes nothing while `%s` delays its reaction', async (cluster, command, awaited) => {
  const world = await configured(`after-practice-${cluster}`, command);
  const reason = { en: expect.stringMatching(`not be judged.*${awaited}`) };
  const promise = promiseOf({ oneHolder: 'web', under: ['split'] });
  expect(await judgePromise(promise, world, false)).toMatchObject({ isWorse: true, detail: reason });

  const baseline = await baselineOf(world);
  expect((await splitIn(baseline)).verdict).not.toBe('passed');
  const outcome = await new Run(baseline).play({ steps: [{ atMs: 0, action: SPLIT }] });
  expect(outcome).toMatchObject({ isUnfinished: true, pending: reason });
});

test('the stress test names what is pending', async () => {
  const world = await configured('after-practice-unfenced', HUGE_TOKEN);
  const { verdict, reason } = await splitIn(await baselineOf(world));
  expect([verdict, reason?.en]).toEqual(['unjudged', expect.stringContaining('membership')]);
});

test('a start of corosync that is delayed without a timeout is pending', async () => {
  const folder = '/etc/systemd/system/corosync.service.d';
  const settings = '[Service]\\nTimeoutStartSec=infinity\\nExecStartPre=/bin/sleep 9000\\n';
  const delay = `mkdir -p ${folder} && printf '${settings}' > ${folder}/delay.conf`;
  const world = await configured('after-practice-pair', 'pcs cluster enable --all', delay);
  expect((await splitIn(await baselineOf(world))).reason?.en).toContain('start of a cluster service on node2');
});

test('what follows a timer that expires at the last moment is judged', async () => {
  const world = await configured(
    'after-practice-unfenced',
    'pcs cluster config update totem token=295000 consensus=15000',
  );
  expect((await splitIn(await baselineOf(world))).verdict).toBe('failed');
});

test("keepalived's long advert interval hides no second master", async () => {
  const sandbox = forkOf(await startWorld('after-keepalived', 1));
  const command =
    "sed -i -e /advert_int/d -e '/priority/a advert_int 250' /etc/keepalived/keepalived.conf; systemctl restart keepalived";
  for (const machine of ['node1', 'node2']) await sandbox.type({ machine, command });
  await sandbox.wait(1_200_000);
  expect((await splitIn(await baselineOf(sandbox.world))).verdict).toBe('failed');
});

const ONE_WAY: Fault = { kind: 'link', from: 'node1', to: 'node2', oneWay: true, cut: true };
const cutOff = (from: string): Fault => ({ kind: 'link', from, cut: true });

test.each<[string, string, string, (baseline: Baseline) => Fault[]]>([
  ['one-way loss', 'unfenced', 'true', () => [ONE_WAY]],
  ['one-way loss with a long token', 'unfenced', 'pcs cluster config update totem token=30000', () => [ONE_WAY]],
  ['failed fencing', 'pair', 'true', () => ['node1', 'node2'].map(cutOff)],
  ['an unreachable quorum device', 'qdevice', 'true', ({ topology }) => topology.quorumDevices.map(cutOff)],
])('%s leaves nothing pending', async (_, cluster, command, faultsIn) => {
  const baseline = await baselineOf(await configured(`after-practice-${cluster}`, command));
  const fork = new Fork(baseline);
  fork.inject(...faultsIn(baseline));
  await fork.settle(() => false);
  expect(fork.world.faults).not.toEqual([]);
  expect(fork.pending).toBeUndefined();
});

test('a long wait that keeps coming back is a retry from its fourth round on', async () => {
  const { world } = await baselineOf(await startWorld('after-practice-pair', 1));
  const timer = { type: 'fencer.agent', machine: 'node1', payload: {}, key: null, cause: null };
  let watch = RecoveryWatch.from(world);
  const delays = [60, 60, 60, 60, 3600].map((seconds, round) => {
    const now = world.now + round * 60_000;
    const queue = [{ ...timer, sequence: round, time: now + seconds * 1000 }];
    watch = watch.at({ ...world, now, queue });
    return watch.delay !== undefined;
  });
  expect(delays).toEqual([true, true, true, false, true]);
});

const POSTPONEMENT = [{ machine: 'node1', text: HUGE_TOKEN }];

test('a cure that only postpones the harm is not proved', async () => {
  const baseline = await baselineOf(await startWorld('after-practice-unfenced', 1));
  const result = await splitIn(baseline);
  const suspect = { kind: 'timing', text: result.title, commands: POSTPONEMENT } as const;
  const findings = result.findings.map((finding) => ({ ...finding, causes: [suspect] }));
  expect(findings).not.toEqual([]);

  const causes = (await attribute(baseline, { ...result, findings })).flat();
  expect(causes.flatMap(({ proof }) => proof?.commands ?? [])).not.toContainEqual(POSTPONEMENT[0]);
});

test('a scenario that a cure leaves pending has not passed again', async () => {
  const baseline = await baselineOf(await startWorld('after-practice-pair', 1));
  const earlier = await Promise.all(
    scenariosOf(baseline, { kinds: ['split'] })
      .filter(({ faults }) => faults.length === 1)
      .map((each) => runScenario(baseline, each)),
  );
  expect(earlier).toMatchObject([{ verdict: 'passed' }]);

  const request = { commands: POSTPONEMENT, earlier, share: { index: 0, count: 1 } };
  expect(await recheck(baseline, request)).toEqual({ passed: 0 });
});

test('a sound pair is judged although its fenced node takes six minutes to start corosync', async () => {
  const folder = '/etc/systemd/system/corosync.service.d';
  const settings = '[Service]\\nTimeoutStartSec=900\\nExecStartPre=/bin/sleep 360\\n';
  const delay = `mkdir -p ${folder} && printf '${settings}' > ${folder}/delay.conf`;
  const world = await configured('after-practice-pair', 'pcs cluster enable --all', delay);
  expect((await splitIn(await baselineOf(world))).verdict).toBe('passed');
});

test("an outage during a huge token is not blamed on the clients' link", async () => {
  const baseline = await baselineOf(await configured('after-practice-pair', HUGE_TOKEN));
  const faults = [{ kind: 'isolate', machine: 'node1' }] as const;
  const result = await runScenario(baseline, { id: 'isolate', faults }, { explain: false });
  expect(result).toMatchObject({ verdict: 'failed', singlePoints: [], pending: 'membership' });
});

test.each([
  ['interval=1h on-fail=fence', { staysUp: ['node1', 'node2'], oneHolder: 'web' }, /run early.*node1 was fenced/],
  ['interval=11s start-delay=2h on-fail=fence', { staysUp: ['node1'], oneHolder: 'web' }, /run early.*was fenced/],
  ['interval=24h interval-origin=22:00', { staysUp: ['node1'], oneHolder: 'web' }, /Your work survived/],
  ['interval=1h', { served: 'web' }, /^A client gets no answer/],
  ['interval=1h', { staysUp: ['node1', 'node2'], oneHolder: 'web' }, /Your work survived/],
])('a kill is judged with the monitor `%s` and the promise %o', async (options, claim, seen) => {
  const world = await configured('after-practice-pair', `pcs resource update website op monitor ${options}`);
  const { detail } = await judgePromise(promiseOf({ ...claim, under: ['kill'] }), world, false);
  expect(detail.en).toMatch(seen);
});

test('the diagnosis calls a slow fence device slow', async () => {
  const world = await configured('after-practice-pair', 'pcs stonith update fence delay=1200 pcmk_reboot_timeout=1500');
  const [cause] = await fencingCauses(world, 'node1');
  expect(cause?.text.en).toBe("The fence device fence doesn't finish fencing node1 within 180 s.");
});

test('the diagnosis misses no fence device where a slow watchdog fences', async () => {
  const world = await configured(
    'after-sbd-pair',
    'pcs cluster stop --all && pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=1200 && pcs cluster start --all --wait=180',
    'pcs property set stonith-watchdog-timeout=2400 stonith-enabled=true',
  );
  expect(await fencingCauses(world, 'node1')).toEqual([]);
});

test('a finding says that the fencing was still pending', async () => {
  const world = await configured('after-practice-pair', 'pcs stonith update fence pcmk_delay_base=30min');
  const { findings } = await splitIn(await baselineOf(world));
  expect(findings[0]).toMatchObject({
    kind: 'not-fenced',
    dependsOn: { en: expect.stringMatching(/fencing.*pending/) },
  });
});

test('a move behind a slow stop is not called forbidden', async () => {
  const world = await configured(
    'after-practice-pair',
    'pcs resource create slow ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=1500 op stop timeout=1800 --group web',
  );
  const faults = [{ kind: 'move', service: 'web', machine: 'node2' }] as const;
  const result = await runScenario(await baselineOf(world), { id: 'move', faults }, { explain: false });
  expect(result).toMatchObject({ verdict: 'failed', pending: 'operation' });
});

test('a service that outlasts the time for a restart is said to be still starting', async () => {
  const world = await configured(
    'after-practice-pair',
    'pcs cluster enable --all',
    'pcs resource create slow ocf:heartbeat:Delay startdelay=400 stopdelay=0 mondelay=0 op start timeout=600 && sleep 450',
  );
  const { detail } = await judgePromise(promiseOf({ served: 'slow', under: ['restart'] }), world, false);
  expect(detail.en).toContain('slow is still starting on node');

  // The search for weaknesses waits for the start.
  const baseline = await baselineOf(world);
  expect((await coldStart(baseline)).lost).toEqual([]);
});
