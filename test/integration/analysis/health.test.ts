import { expect, test } from 'vitest';
import { isIdle } from '../../../src/analysis/facts/clusters';
import { runTrials } from '../../../src/analysis/health/run-trials';
import { appliesTo } from '../../../src/analysis/health/trials';
import { observe } from '../../../src/analysis/judge/observe';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { concealed, withoutVerdict } from '../../../src/engine/feeds/concealment';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { HealthTrials } from '../../../src/engine/feeds/health-trials';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import type { LabView } from '../../../src/engine/view';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { everydayIf } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

const practice = (name: string) => startWorld(`after-practice-${name}`, 1);

/** Each line is `MACHINE# COMMAND`. */
async function after(start: World, ...lines: string[]): Promise<World> {
  const { attempt, wait, simulation } = machinesOf(start);
  for (const line of lines) await attempt(...(line.split('# ') as [string, string]));
  await wait(20);
  return simulation.world;
}

const viewOf = async (world: World) => sceneViewOf(world, [], await runFullTrials(world));

const HEALTHY = 'The cluster is healthy';
const DUMMY = 'node1# pcs resource create d ocf:pacemaker:Dummy';

// biome-ignore format: a table
const STATES = [
  ['trio', 'node1# pcs resource move web node2', HEALTHY],
  ['trio', 'node1# pcs constraint location web avoids node3', HEALTHY],
  ['trio', `${DUMMY} --disabled`, HEALTHY],
  ['trio', `${DUMMY} clone clone-max=5`, HEALTHY],
  ['trio', 'node1# pcs resource disable website', 'web is down'],
  ['trio', 'node1# chmod 000 /var/www/html/index.html', '192.168.90.200 answers with an HTTP error'],
  ['trio', 'node2# ip address add 192.168.90.200/24 dev eth1', 'The service is up, but node1 and node2 each have 192.168.90.200'],
  ['trio', 'node2# kill -STOP $(pidof pacemaker-execd)', 'The service is up, but node2 has a hung cluster daemon'],
  ['trio', 'node1# pcs constraint location web avoids node2 node3', 'The service is up, but web is banned from node2 and node3'],
  ['trio', 'node1# pcs resource disable web', 'web is disabled'],
  ['trio', 'node1# pcs stonith disable kvm', 'The service is up, but kvm is disabled'],
  ['trio', 'node1# pcs resource unmanage web', 'The service is up, but web is unmanaged'],
  ['trio', 'node1# pcs property set maintenance-mode=true', 'The service is up, but the cluster is in maintenance mode'],
  ['trio', 'node2# echo Bad >> /etc/httpd/conf/httpd.conf; pcs resource move web node2', 'The service is up, but website is barred from node2'],
  ['trio', 'node1# crm_resource --fail -r vip -N node1', 'The service is up, but vip failed earlier on node1'],
  ['trio', 'node1# pcs resource ban web node3', 'The service is up, but web is banned from node3'],
  ['trio', 'node1# pcs node standby node3', 'The service is up, but node3 is in standby'],
  ['trio', 'node3# systemctl stop pacemaker', 'The service is up, but node3 is offline'],
  ['trio', `${DUMMY} clone; pcs constraint location d-clone avoids node2`, HEALTHY],
  ['trio', `${DUMMY} clone; pcs constraint location d-clone avoids node2 node3`, 'The service is up, but d-clone is banned from node2 and node3'],
  ['trio', `${DUMMY} clone; pcs resource ban d-clone node2`, 'The service is up, but d-clone is banned from node2'],
  ['trio', 'node1# pcs stonith update kvm pcmk_host_map="node1:node1;node2:node3;node3:node3"', "The service is up, but node2 can't be fenced"],
  ['trio', 'node1# pcs property set stonith-enabled=false', 'The service is up, but fencing is disabled'],
  ['trio', 'node1# pcs cluster stop --all', 'The cluster is stopped'],
  ['drbd', 'node2# drbdadm disconnect r0', 'The service is up, but DRBD r0 is not in sync'],
  ['qdevice', 'node2# systemctl stop corosync-qdevice', 'The service is up, but the quorum device is not connected to node2'],
  ['sites', 'node1# true', HEALTHY],
  ['san', 'node1# true', HEALTHY],
] as const;

for (const [name, line, title] of STATES)
  test(`${name}, ${line}: ${title}`, everydayIf(name === 'trio'), async () => {
    const headline = headlineOf(await viewOf(await after(await practice(name), line)), 'en');
    expect([headline.title, headline.tone === 'good']).toEqual([title, title === HEALTHY]);
  });

const FAULTS: Record<string, Fault> = {
  'a link cut': { kind: 'link', from: 'node1', to: 'node2', cut: true },
  isolation: { kind: 'link', from: 'node1', cut: true },
  'a freeze': { kind: 'power', machine: 'node2', action: 'freeze' },
  'a power cut': { kind: 'power', machine: 'node1', action: 'off' },
  'a reboot': { kind: 'power', machine: 'node1', action: 'reboot' },
};

for (const name of ['pair', 'trio'])
  for (const [title, fault] of Object.entries(FAULTS))
    test(
      `${name}: sound fencing isn't blamed during the recovery from ${title}`,
      everydayIf(name === 'pair' && title === 'a link cut'),
      async () => {
        const { simulation } = machinesOf(await after(await practice(name)));
        const start = simulation.world.now;
        expect(simulation.runtime.transact((world) => injectFault(world, fault))).toBeNull();
        expect((await viewOf(simulation.world)).health.state).not.toBe('healthy');
        for (const seconds of [0, 1, 3, 5, 8, 15, 30, 60]) {
          await simulation.runtime.run(start + seconds * 1000);
          // The engine tries only idle clusters.
          if (!isIdle(simulation.world)) continue;
          const { issues } = (await viewOf(simulation.world)).health;
          expect(
            issues.map(({ kind }) => kind),
            `after ${seconds} s`,
          ).not.toContain('unfenceable');
        }
      },
    );

test("sound fencing isn't blamed while a link flaps", async () => {
  const { simulation } = machinesOf(await after(await practice('san')));
  const start = simulation.world.now;
  const flapping: Fault = { kind: 'link', from: 'node2', network: 'internal', flap: { down: 4, up: 10 } };
  expect(simulation.runtime.transact((world) => injectFault(world, flapping))).toBeNull();

  for (const seconds of [6, 10, 13]) {
    await simulation.runtime.run(start + seconds * 1000);
    const { requirements } = await runTrials(simulation.world);
    expect(
      requirements.filter(([isMet]) => !isMet),
      `after ${seconds} s`,
    ).toEqual([]);
  }
});

test('broken fencing is still reported beside a lossy link', async () => {
  const { simulation } = machinesOf(await after(await practice('trio'), 'host# echo root:other | chpasswd'));
  simulation.runtime.transact((world) => injectFault(world, { kind: 'link', from: 'node2', loss: 1 }));

  const { requirements } = await runTrials(simulation.world);
  expect(requirements).toContainEqual([false, { kind: 'unfenceable', node: 'node1' }]);
});

test('a trial outlasts idling and looking, but not a change that the cluster has yet to notice', async () => {
  const start = await after(await practice('trio'), 'host# sleep 500', 'host# sleep 500');
  const trials = await runTrials(start);
  expect(appliesTo(start, await after(start, 'node1# pcs status; ls; sleep 500', 'node1# sleep 500'))).toBe(true);
  for (const line of [
    'host# echo root:other | chpasswd',
    'host# systemctl stop sshd',
    'node2# rm /usr/sbin/fence_virsh',
  ])
    expect(sceneViewOf(await after(start, line), [], trials).health.state, line).not.toBe('healthy');
});

test('an exam has the same headline with and without a fault that pcs status does not show', async () => {
  const inDrill = async (world: World) =>
    concealed({ ...world, lab: { id: 'exam', reached: {}, locked: ['causes'] } }, await viewOf(world));
  const start = await practice('pair');
  const sound = await inDrill(start);
  const faulty = await inDrill(await after(start, 'node2# echo Bad >> /etc/httpd/conf/httpd.conf'));

  expect(headlineOf(faulty, 'en')).not.toEqual(headlineOf(sound, 'en'));
  expect(withoutVerdict(faulty).health).toEqual(withoutVerdict(sound).health);
  expect(headlineOf(withoutVerdict(faulty), 'en')).toMatchObject({
    tone: 'plain',
    title: 'No verdict is given during an exam',
  });
});

test('a drill says that something is wrong, but not that DRBD has a split brain', async () => {
  const world = await after(
    await practice('drbd'),
    'node2# drbdadm disconnect r0; drbdadm primary --force r0; mount /dev/drbd0 /mnt; touch /mnt/a; umount /mnt; drbdadm secondary r0',
    'node1# touch /var/www/html/b; sync',
  );
  const view = await viewOf(world);
  expect(headlineOf(view, 'en').title).toBe('Split brain');
  const shown = concealed({ ...world, lab: { id: 'drill', reached: {}, locked: ['causes'] } }, view);
  expect(headlineOf(shown, 'en')).toMatchObject({ tone: 'warn', title: 'The service is up, but something is wrong' });
  expect(JSON.stringify(shown)).not.toMatch(/"diverged"|"hasDiverged":true|split-brain/);
});

test("a pinned job is not a drill's fault, but does not hide one", async () => {
  const titleOf = async (world: World) => {
    const drill: World = { ...world, lab: { id: 'drill', reached: {}, locked: ['causes'] } };
    return headlineOf(concealed(drill, { ...(await viewOf(world)), lab: { isDrill: true } as LabView }), 'en').title;
  };
  const pinned = await after(await practice('pair'), `${DUMMY}; pcs constraint location d avoids node2`);

  expect(await titleOf(pinned)).toBe('The service is up, but d is banned from node2');
  expect(await titleOf(await after(pinned, 'node1# pcs property set stonith-enabled=false'))).toBe(
    'The service is up, but something is wrong',
  );
});

test('a solved drill names the issue that remains', async () => {
  const stateful = 'node1# pcs resource create d ocf:pacemaker:Stateful';
  const world = await after(await practice('pair'), `${stateful}; pcs constraint location d avoids node2`);
  const view = await viewOf(world);
  const drill: World = { ...world, lab: { id: 'drill', reached: {}, locked: ['causes'] } };

  const titleAfterTest = (passed: boolean, isExamOutdated = false) => {
    const lab = { isDrill: true, exam: { passed }, isExamOutdated } as LabView;
    return headlineOf(concealed(drill, { ...view, lab }), 'en').title;
  };

  expect(titleAfterTest(true)).toMatch(/^The service is up, but .*node2/);
  expect(titleAfterTest(false)).toBe('The service is up, but something is wrong');
  expect(titleAfterTest(true, true)).toBe('The service is up, but something is wrong');
});

test('the engine tries a world once, in the background, and drops a trial that is overtaken', async () => {
  const sound = await after(await practice('trio'));
  const [idle, broken] = [await after(sound), await after(sound, 'node1# pcs stonith update kvm pcmk_host_list=node1')];
  let now = 0;
  let finished = 0;
  let onFinish = () => {};
  const finish = () =>
    new Promise<void>((resolve) => {
      onFinish = resolve;
    });
  const wallClock = { ...realWallClock(), now: () => now };
  const trials = new HealthTrials(
    { wallClock, isBusy: () => false, onError: (error) => expect.unreachable(String(error)) },
    () => {
      finished++;
      onFinish();
    },
  );
  const show = (world: World) => {
    trials.healthOf(observe(world));
    now += 1_000;
    return trials.healthOf(observe(world)).state;
  };
  expect([show(broken), show(sound)]).toEqual(['checking', 'checking']);
  await finish();
  expect([show(sound), show(idle), show(broken)]).toEqual(['healthy', 'healthy', 'checking']);
  await finish();
  expect([show(broken), show(sound), finished]).toEqual(['degraded', 'healthy', 2]);
});
