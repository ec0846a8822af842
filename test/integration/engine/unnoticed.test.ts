/** The topology shows what the cluster has not noticed yet, and names the timers that delay its response. */
import { expect, test } from 'vitest';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { lanesOf } from '../../../src/pages/student/timeline/lane-model';
import { chipsOn } from '../../../src/pages/student/topology/chips';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { narrate } from '../../../src/pages/student/topology/statements/narration';
import { BAR_TONES } from '../../../src/views/account/lanes/lane-view';
import type { World } from '../../../src/world/world';
import { playScene, SCENES } from '../scenes';

const viewsOf = (worlds: readonly World[]) =>
  worlds.filter((world, at) => world.queue !== worlds[at - 1]?.queue).map((world) => sceneViewOf(world));

test('a resource that died in maintenance mode is drawn as failed, except in a drill', async () => {
  const setup = [['node1', 'pcs property set maintenance-mode=true; sleep 2; pkill httpd']] as const;
  const [world] = (await playScene({ cluster: 'trio', setup, faults: [], seconds: 0 })) as [World];
  const view = sceneViewOf(world);
  const [web] = chipsOn(view, 'node1', null).chips;
  expect(web?.members.map(({ state }) => state)).toEqual(['started', 'failed']);
  expect(narrate(view, 'en')[0]?.text).toMatch(/^website has failed on node1.*no monitor/);
  const drill = { ...world, lab: { ...world.lab, locked: ['causes'] } } as World;
  expect(concealed(drill, view).mechanism.unnoticed).toEqual([]);
});

test('a lost gateway waits for the monitor, the dampening and the transition delay in turn', async () => {
  const worlds = await playScene({
    cluster: 'trio',
    setup: [
      ['node1', 'pcs resource create gateway ocf:pacemaker:ping host_list=192.168.122.1 clone; sleep 15'],
      ['node1', 'pcs property set transition-delay=2s --force'],
    ],
    faults: [{ kind: 'cable', machine: 'node2', nic: 'eth0', plugged: false }],
    seconds: 30,
  });
  const kinds = viewsOf(worlds).flatMap(({ mechanism }) => mechanism.waits.map(({ kind }) => kind));
  expect([...new Set(kinds)]).toEqual(['monitor', 'monitoring', 'dampen', 'transition-delay']);
});

test('a fence race is no split brain, and its winner’s lane keeps quorum without the earlier history', async () => {
  const worlds = await playScene(SCENES['fence-race']);
  const titles = viewsOf(worlds).map((view) => headlineOf(view, 'en').title);
  expect(titles).toContain('Both sides have quorum');
  expect(titles).not.toContain('Split brain');
  const { history, now, machines } = worlds.at(-1) as World;
  const winners = Object.values(machines).flatMap(({ name, corosync }) => (corosync?.quorum.quorate ? name : []));
  const recent = history.filter(({ time }) => time >= (worlds[0] as World).now);
  const [lane] = lanesOf(winners, recent, now, undefined, winners);
  expect(lane?.bars.map(({ kind }) => kind)).toContain('fence-agent');
  expect(lane?.bars.filter(({ kind }) => BAR_TONES[kind] === 'idle')).toEqual([]);
});

test('lost storage waits for the iSCSI timeouts, and a fence device’s monitor is no wait', async () => {
  const faults = [{ kind: 'power', machine: 'node4', action: 'off' }] as const;
  const views = viewsOf(await playScene({ cluster: 'san', faults, seconds: 20 }));
  const kinds = views.flatMap(({ mechanism }) => mechanism.waits.map(({ kind }) => kind));
  expect([...new Set(kinds)]).toEqual(['iscsi-ping', 'iscsi']);

  const replacements = views.flatMap(({ mechanism }) => mechanism.waits.filter(({ kind }) => kind === 'iscsi'));
  expect([...new Set(replacements.map(({ since, until }) => until - since))]).toEqual([120_000]);
});
