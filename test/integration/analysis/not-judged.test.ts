// Nothing goes wrong in these clusters that a trial could see.
import { expect, test } from 'vitest';
import { baselineOf, forkOf } from '../../../src/analysis/stress/baseline';
import { conclusionOf, isInconclusive } from '../../../src/analysis/stress/conclusion';
import { runScenario } from '../../../src/analysis/stress/run';
import type { StressFault } from '../../../src/analysis/stress/scenarios';
import { grade } from '../../../src/lab/grading/goals';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf, tinyLab } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

async function after(start: string, script: string): Promise<World> {
  const sandbox = forkOf(await startWorld(start, 1));
  for (const step of parseScript(script)) expect(await sandbox.step(step)).toMatchObject({ status: 0 });
  return sandbox.world;
}

const tried = async (world: World, fault: StressFault) =>
  runScenario(await baselineOf(world), { id: fault.kind, faults: [fault] }, { explain: false });

async function verdictOn(world: World, fields: object): Promise<string> {
  const { isWorse, detail } = await judgePromise(promiseOf(fields), world, false);
  return isWorse ? detail.en : 'kept';
}

test('with a token of an hour, `survives` is not met', async () => {
  const world = await after('after-practice-unfenced', 'node1# pcs cluster config update totem token=3600000');
  const [goal] = await grade(tinyLab([{ checks: [{ survives: ['split'] }] }]), world);
  expect(goal?.verdict).toBe('unmet');
  expect(goal?.reason.en).toMatch(/not be judged.*token=3600000/);
});

test("keepalived's countdown to `rise` is pending", async () => {
  const script = 'vrrp_script late {\\nscript "/usr/bin/test -e /run/go"\\ninterval 2\\nrise 600\\n}';
  const edit = `sed -i -e '1i ${script}' -e '/priority/a track_script {\\nlate weight 100\\n}' /etc/keepalived/keepalived.conf`;
  const world = await after(
    'after-keepalived',
    `node2# ${edit}; systemctl restart keepalived; sleep 10; touch /run/go`,
  );
  expect(await tried(world, { kind: 'power-off', machine: 'node1' })).toMatchObject({
    verdict: 'unjudged',
    reason: { en: expect.stringContaining('rise 600') },
  });
});

test('a monitor that fails two hours after each start passes nothing', async () => {
  const delays = 'startdelay=0 stopdelay=0 mondelay=10 op monitor interval=1h start-delay=2h timeout=5s';
  const create = `pcs resource create job ocf:heartbeat:Delay ${delays} meta migration-threshold=10`;
  const world = await after('after-practice-pair', `node1# ${create}`);
  const verdict = await verdictOn(world, { served: 'web', under: ['standby'] });
  expect(verdict).toMatch(/not be judged.*monitor that keeps failing.*job/);
  expect((await tried(world, { kind: 'standby', machine: 'node1' })).pending).toBe('monitor');
});

test('a port that is open for an hour is a pending timer', async () => {
  const world = await after('after-practice-pair', 'node1# firewall-cmd --add-port=8080/tcp --timeout=1h');
  const result = await tried(world, { kind: 'kill', resource: 'website' });
  expect(result).toMatchObject({ verdict: 'unjudged', reason: { en: expect.stringContaining('--timeout') } });
  expect(isInconclusive([result])).toBe(true);
});

test('a promise about a server without a client needs a command that uses it', async () => {
  const install = 'dnf -y install postfix; sed -i "s/^inet_interfaces.*/inet_interfaces = all/" /etc/postfix/main.cf';
  const world = await after(
    'after-practice-pair',
    `node1# ${install}
node2# ${install}
node1# pcs cluster enable --all; pcs resource create mail systemd:postfix op monitor interval=20s --wait`,
  );
  const promise = { served: 'mail', under: ['restart'] };
  expect(await verdictOn(world, promise)).toMatch(/^mail is not judged/);
  expect(await verdictOn(world, { ...promise, succeeds: 'runs(mail)# pgrep master' })).toBe('kept');
});

test('a setting that is not simulated, and could decide a failover, passes nothing', async () => {
  const edit = "sed -i '/^totem/a heartbeat_failures_allowed: 3' /etc/corosync/corosync.conf";
  const world = await after('after-practice-pair', `node1# ${edit}; pcs cluster sync; pcs cluster reload corosync`);
  const reason = /not judged, because heartbeat_failures_allowed in corosync.conf/;
  expect((await tried(world, { kind: 'power-off', machine: 'node1' })).reason?.en).toMatch(reason);
  expect(await verdictOn(world, { served: 'web', under: ['standby'] })).toMatch(reason);
});

test('a finding of the search forbids "No weakness"', async () => {
  const result = await tried(await startWorld('after-practice-pair', 1), { kind: 'kill', resource: 'website' });
  expect(conclusionOf([result], 0).en).toMatch(/^No weakness/);
  expect(conclusionOf([result], 0, 1).en).toMatch(/^The search has 1 finding\.(?!.*No weakness)/);
});
