// These clusters are sound today, and change by themselves later.
import { expect, test } from 'vitest';
import { attribute } from '../../../src/analysis/causes/attribution';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf, typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';

const FENCE_BAN = 'pcs constraint location fence rule score=-INFINITY date-spec hours=2-4';
const CLOSE_PORT = 'firewall-cmd --remove-service=http';

const pairAfter = async (command: string) => typed(await startWorld('after-practice-pair', 1), command);

async function verdictOn(world: World, under: string) {
  const { isWorse, detail } = await judgePromise(promiseOf({ served: 'web', under: [under] }), world, false);
  return isWorse ? detail.en : 'kept';
}

async function laterResults(world: World) {
  const baseline = await baselineOf(world);
  const results = [];
  for (const scenario of scenariosOf(baseline, { kinds: ['rule-time'] }).slice(1))
    results.push(await runScenario(baseline, scenario, { explain: false }));
  return results;
}

test('a fence device that is banned at night fails a promise and the stress test', async () => {
  const world = await pairAfter(FENCE_BAN);
  expect(await verdictOn(world, 'freeze')).toMatch(
    /happened in the test “The date condition of .* 02:00.* → node1 freezes/,
  );
  expect((await laterResults(world)).map(({ verdict }) => verdict)).toContain('failed');
});

test.each([
  ['cron job', `echo '30 3 * * 6 root ${CLOSE_PORT}' > /etc/cron.d/night`, /“firewall-cmd.* \(node1\) \(Sat .* 03:30/],
  ['timer', `systemd-run --unit night --on-calendar 03:30 ${CLOSE_PORT}`, /night.timer \(node1\) .* 03:30/],
])('the stress test runs a %s at its time', async (_, command, title) => {
  const [alone] = await laterResults(await pairAfter(command));
  expect(alone).toMatchObject({ verdict: 'failed', title: { en: expect.stringMatching(title) } });
});

test.each([
  [CLOSE_PORT, /no answer at 192.168.90.200:80.*It is time for “firewall-cmd/],
  ['logger backup', /^kept$/],
])('a promise is judged by the effect of a nightly `%s`', RELEASE_ONLY, async (command, verdict) => {
  const world = await pairAfter(`echo '30 3 * * * ${command}' | crontab -`);
  expect(await verdictOn(world, 'standby')).toMatch(verdict);
});

test('a job that is due within minutes is followed by faults too', async () => {
  const world = await pairAfter('systemd-run --on-active 4min pcs constraint location web avoids node2');
  expect(await verdictOn(world, 'power-off')).toMatch(/It is time for .*\.timer \(node1\).* → node1/);
});

const cron = (command: string) => `echo '30 3 * * * root ${command}' > /etc/cron.d/night`;
const jobsOf = async (world: World) => (await baselineOf(world)).topology.times.flatMap(({ jobs = [] }) => jobs);

test('times that are too many to try are not judged', async () => {
  const world = await pairAfter('for n in {1..7}; do echo "0 $n * * * echo $n > /etc/motd"; done | crontab -');
  const result = await runScenario(await baselineOf(world), { id: 'baseline', faults: [] }, { explain: false });
  expect(result.blindSpots).toMatchObject([{ en: expect.stringMatching(/not judged: “echo 7 > .*” \(node1\)/) }]);
});

const HOUSEKEEPING = [
  cron('/usr/sbin/pcs status > /root/status.txt; mkdir /backup; cp /etc/hosts /backup; sleep 90; logger done'),
  "systemd-run --on-calendar 04:00 sh -c 'df > /tmp/df.txt'",
].join('; ');

test('jobs that leave the cluster as it was cost no trial', async () => {
  expect(await jobsOf(await pairAfter(HOUSEKEEPING))).toEqual([]);
});

test.each(['after-practice-san', 'after-mirror-service', 'after-sbd-pair', 'after-replicated-db', 'after-guest'])(
  'what %s does by itself is not blamed on a job',
  RELEASE_ONLY,
  async (name) => expect(await jobsOf(await typed(await startWorld(name, 1), HOUSEKEEPING))).toEqual([]),
);

test.each([
  ['acts after a sleep', cron(`sleep 1200; ${CLOSE_PORT}`)],
  ['acts in the background', cron(`(sleep 600; ${CLOSE_PORT}) &`)],
  ['sets a timer', cron(`systemd-run --on-active 10min ${CLOSE_PORT}`)],
  ['overlaps with its next runs', `echo '*/4 * * * * sleep 600; ${CLOSE_PORT}' | crontab -`],
  ['is asleep already', `systemd-run sh -c 'sleep 900; ${CLOSE_PORT}'`],
])('a job that %s is played to its end', RELEASE_ONLY, async (_, command) => {
  const baseline = await baselineOf(await pairAfter(command));
  const [, alone] = scenariosOf(baseline, { kinds: ['rule-time'] });
  expect(alone && (await runScenario(baseline, alone, { explain: false })).verdict).toBe('failed');
});

test.each([
  ['undoes its change', cron(`${CLOSE_PORT}; sleep 60; firewall-cmd --reload`)],
  ['removes a key', `mkdir -p .ssh; echo key > .ssh/key; ${cron('rm /root/.ssh/key')}`],
  ['stops a process', cron('pkill -STOP httpd')],
])('a job that %s counts', RELEASE_ONLY, async (_, command) => {
  expect(await jobsOf(await pairAfter(command))).toHaveLength(1);
});

test('a job that does not end is not judged, unlike a service', RELEASE_ONLY, async () => {
  expect(await verdictOn(await pairAfter(cron('sleep 2h')), 'standby')).toMatch(/“sleep 2h” \(node1\) had not ended/);
  expect(await jobsOf(await pairAfter('systemd-run sleep 2h'))).toEqual([]);
});

test('a harmful job is named as the cause, with a proved cure', RELEASE_ONLY, async () => {
  const baseline = await baselineOf(await pairAfter(cron('mv /var/www/html/index.html /root/')));
  const [, alone] = scenariosOf(baseline, { kinds: ['rule-time'] });
  const causes = alone && (await attribute(baseline, await runScenario(baseline, alone)));
  expect(causes?.[0]).toMatchObject([{ kind: 'scheduled-job', proof: { isReplay: true } }]);
});
