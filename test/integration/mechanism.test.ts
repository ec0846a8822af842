import { describe, expect, it } from 'vitest';
import { concealed } from '../../src/engine/views/concealment';
import { sceneViewOf } from '../../src/engine/views/scene-view';
import { tiesOf } from '../../src/pages/student/topology/constraints/ties';
import { narrate } from '../../src/pages/student/topology/mechanism/narrate';
import type { World } from '../../src/world/world';
import { playScene, SCENES, type Scene } from './scenes';

async function watch(scene: Scene) {
  const worlds = await playScene(scene);
  const end = worlds.at(-1) as World;
  const changed = worlds.filter(({ machines }, at) => machines !== worlds[at - 1]?.machines);
  const views = changed.map((world, at) => sceneViewOf(world, changed.slice(0, at)));
  const drill: World = { ...end, lab: { id: 'drill', reached: {}, locked: ['faults', 'causes'] } };
  return {
    views,
    inDrill: views.map((view) => concealed(drill, view)),
    last: sceneViewOf(end),
    story: [...new Set(views.map((view) => narrate(view, 'en')[0]?.text))].join('\n'),
    timer: (kind: string, machine: string) =>
      views.flatMap((view) => view.mechanism.waits).findLast((wait) => wait.kind === kind && wait.machine === machine),
    timeOf: (kind: string, machine: string) =>
      end.history.findLast((entry) => entry.kind === kind && entry.machine === machine)?.time,
  };
}

describe('the mechanism in the topology', () => {
  it('tells a failover step by step, with timers that end when the cluster acts', async () => {
    const { story, views, timer, timeOf } = await watch(SCENES['power-loss']);
    expect(story).toMatch(
      /circles.*token timeout.*consensus timeout.*is fencing node1.*website to start.*fenced node1/s,
    );
    expect(views[1]?.mechanism.rings).toMatchObject([{ lostAt: { from: 'node3', to: 'node1' } }]);
    const [first] = ['node2', 'node3'].filter((node) => timeOf('token.lost', node));
    expect(timer('token', first ?? '')?.until).toBe(timeOf('token.lost', first ?? '') ?? Number.NaN);
    expect(views.find(({ mechanism }) => mechanism.steps.length > 0)?.mechanism.steps).toMatchObject([
      { resource: 'vip', operation: 'start', order: 1, isRunning: false },
      { resource: 'website', operation: 'start', order: 2, isRunning: false },
    ]);
  });

  it('shows both shots of a fence race, and the delay that decides it', async () => {
    const { story, last, timer } = await watch(SCENES['fence-race']);
    const { since = 0, until = 0 } = timer('fence-delay', 'node2') ?? {};
    expect(until - since).toBeCloseTo(5000, -2);
    expect(story).toMatch(/Fence race.*node2 must wait.*node1 won/s);
    expect(last.mechanism.shots).toMatchObject([
      { by: 'node2', state: 'abandoned', hit: null },
      { by: 'node1', state: 'done', hit: 'node2', device: 'fence' },
    ]);
  });

  it('counts down to the moment at which the watchdog resets its node', async () => {
    const { last, timer, timeOf } = await watch(SCENES.sbd);
    expect(timer('watchdog', 'node1')?.until).toBe(timeOf('power.off', 'node1') ?? Number.NaN);
    expect(last.mechanism.shots).toMatchObject([{ target: 'node1', state: 'done', device: 'watchdog' }]);
    expect(last.machines.node1?.fence?.hasMissed).toBeUndefined();
  });

  it('tells belief from truth under a wrong host map, but not in a drill', async () => {
    const { story, views, inDrill } = await watch(SCENES['wrong-host-map']);
    expect(story).toMatch(/believed that it fenced node2\. In fact node2 kept running, and node3 was reset\./);
    for (const secret of [/hasMissed/, /"hit":"/, /"lostAt":\{/, /"device":"/, /"kind":"token"/, /"constraints"/]) {
      expect(JSON.stringify(views)).toMatch(secret);
      expect(JSON.stringify(inDrill)).not.toMatch(secret);
    }
  });

  it('shows a node that cuts its own power through a wrong host map', async () => {
    const setup = [['node1', 'pcs stonith update fence "pcmk_host_map=node1:node2;node2:node1"']] as const;
    const { story } = await watch({ ...SCENES['fence-race'], setup, seconds: 10 });
    expect(story).toContain('node1 meant to fence node2, but the device cut the power of node1.');
  });

  it('waits for the monitor, and then for a stop that times out', async () => {
    const { story } = await watch(SCENES['failed-stop']);
    expect(story).toMatch(/next monitor.*app to stop on node1.*is fencing node1/s);
  });

  it('ties a member of a group to the constraints of its group', async () => {
    const commands = [
      'pcs resource create db ocf:pacemaker:Dummy --disabled',
      'pcs constraint location web avoids node3',
      'pcs constraint colocation add db with web 50',
      'pcs constraint order web then db',
    ];
    const { last } = await watch({
      cluster: 'trio',
      setup: [['node1', commands.join(' && ')]],
      faults: [],
      seconds: 0,
    });
    expect(tiesOf(last, 'vip', 'en')).toEqual([
      { machine: 'node3', text: 'web avoids node3 (−∞)', repels: true },
      { machine: null, text: 'db with web (+50)', repels: false },
      { machine: null, text: 'web, then db', repels: false },
    ]);
  });
});
