import { describe, expect, it } from 'vitest';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { tiesOf } from '../../../src/pages/student/topology/constraints/ties';
import { linkBetween } from '../../../src/pages/student/topology/links';
import { narrate } from '../../../src/pages/student/topology/statements/narration';
import type { MachineView } from '../../../src/views/cluster-view';
import type { World } from '../../../src/world/world';
import { playScene, SCENES, type Scene } from '../scenes';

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

  it('remembers that fencing has failed while it is tried again, except in a drill', async () => {
    const setup = [['node1', 'pcs stonith update kvm password=wrong pcmk_reboot_timeout=5s']] as const;
    const { views, inDrill } = await watch({ ...SCENES['power-loss'], setup, seconds: 40 });
    const retriesIn = (all: typeof views) =>
      all
        .flatMap(({ mechanism }) => mechanism.shots.filter(({ state }) => state === 'pending'))
        .map(({ isRetry }) => isRetry);

    expect([...new Set(retriesIn(views))]).toEqual([undefined, true]);
    expect(retriesIn(inDrill)).not.toContain(true);
  });

  it('forgets a failed fencing once its device has been repaired', async () => {
    const setup = [
      ['node1', 'pcs stonith update kvm password=wrong pcmk_reboot_timeout=5s'],
      ['node2', 'for node in $(crm_node -p); do pcs stonith fence $node; done; sleep 20'],
      ['node1', 'pcs stonith update kvm password=centos; crm_resource --wait'],
    ] as const;
    const { views } = await watch({ ...SCENES['power-loss'], setup, seconds: 40 });
    const pending = views.flatMap(({ mechanism }) => mechanism.shots.filter(({ state }) => state === 'pending'));

    expect([...new Set(pending.map(({ isRetry }) => isRetry))]).toEqual([undefined]);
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

  it('does not credit a fencing with a power cut that somebody else made meanwhile', async () => {
    const setup = [
      ['node1', 'pcs stonith update kvm pcmk_host_map=node2:node3 pcmk_delay_base=3'],
      ['host', '(sleep 2; virsh destroy node2) >/dev/null 2>&1 &'],
      ['node1', 'pcs stonith fence node2 --off >/dev/null 2>&1 &'],
    ] as const;
    const { last } = await watch({ cluster: 'trio', setup, faults: [], seconds: 0 });
    expect(last.machines.node2?.power).toBe('off');
    expect(last.mechanism.shots).toMatchObject([{ target: 'node2', hit: 'node3' }]);
  });

  it('names one shooter from the delay until the result', async () => {
    const setup = [
      [
        'node1',
        'pcs stonith update kvm pcmk_delay_base=12 && pcs constraint location kvm avoids node1 node2 && sleep 5',
      ],
      ['node1', 'pcs stonith fence node2 --off >/dev/null 2>&1 &'],
    ] as const;
    const { views, story } = await watch({ cluster: 'trio', setup, faults: [], seconds: 8 });
    const named = views.flatMap(({ machines, mechanism }) => [machines.node2?.fence?.by, mechanism.shots[0]?.by]);
    expect([...new Set(named)]).toEqual(['node3']);
    expect(story).toContain('node3 must wait out its fence delay');
  });

  it('credits no node with a confirmation by hand, and shows that it was mistaken', async () => {
    const setup = [
      [
        'node1',
        'pcs stonith disable kvm --wait && iptables -I INPUT -p udp -j DROP && iptables -I OUTPUT -p udp -j DROP',
      ],
      ['node2', 'sleep 20 && pcs stonith confirm node1 --force'],
    ] as const;
    const { last } = await watch({ cluster: 'trio', setup, faults: [], seconds: 0 });
    expect(last.machines.node1?.fence).toMatchObject({ state: 'done', isConfirmed: true, hasMissed: true });
    expect(last.mechanism.shots).toEqual([]);
  });

  it('tells a lost node from one that left, although no quorum is left to fence it', async () => {
    const setup = [['node2', 'pcs cluster stop node3']] as const;
    const { last } = await watch({ ...SCENES['power-loss'], setup });
    expect(last.machines).toMatchObject({ node1: { state: 'unclean' }, node3: { state: 'running' } });
  });

  it.each([
    ['udp', 'up'],
    ['tcp', 'cut'],
  ])('calls the link to a quorum device that drops %s %s', async (protocol, state) => {
    const setup = [['qdevice', `iptables -I INPUT -p ${protocol} -j DROP`]] as const;
    const { last } = await watch({ cluster: 'qdevice', setup, faults: [], seconds: 0 });
    const { node1, qdevice } = last.machines;
    expect(linkBetween(last, node1 as MachineView, qdevice as MachineView).state).toBe(state);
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

it('names all devices of the level that has fenced, and none of the level that failed', async () => {
  const pdu = (id: string, ip: string) =>
    `pcs stonith create ${id} fence_apc ip=${ip} username=apc password=apc pcmk_host_map=node1:1`;
  const commands = [
    pdu('left', '10.0.0.21'),
    pdu('right', '10.0.0.22'),
    'pcs stonith level add 1 node1 bmc-node1',
    'pcs stonith level add 2 node1 left right',
  ];
  const worlds = await playScene({
    cluster: 'after-rack',
    setup: commands.map((command) => ['node2', command]),
    faults: [{ kind: 'power', machine: 'node1', action: 'off' }],
    seconds: 90,
  });
  expect(sceneViewOf(worlds.at(-1) ?? expect.unreachable()).mechanism.shots).toMatchObject([
    { state: 'done', device: 'left, right' },
  ]);
});
