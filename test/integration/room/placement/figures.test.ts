/** What the figures draw of the scheduler's reasons, against what the tools print in the same world. */
import { describe, expect, test, vi } from 'vitest';
import { loadChapter } from '../../../../src/course/chapters';
import { playScenario } from '../../../../src/course/run';
import { type Frame, framesOf } from '../../../../src/engine/figures/frames';
import { scoreText } from '../../../../src/pacemaker/scheduler/model/score';
import { placementMessages } from '../../../../src/pages/student/topology/placement/messages';
import { figureSigns } from '../../../../src/pages/student/topology/placement/signs';
import { expectScoresAsPrinted, printed } from './printed';

vi.setConfig({ testTimeout: 120_000 });

/** A figure's last frame, with its world. */
async function endOf(chapter: string, id: string, value: string) {
  const explainer = (await loadChapter(chapter)).explainers.find((each) => each.id === id) ?? expect.unreachable();
  const { moments, end } = await playScenario(explainer, value);
  const frames = framesOf(moments, explainer.draws);
  const view = frames.at(-1)?.view ?? expect.unreachable();
  const placement = view.mechanism.placement ?? expect.unreachable();
  const signs = placement.nodes.map((node) => figureSigns(view, node, placementMessages.en).map(({ text }) => text));
  const run = (command: string, machine?: string) => printed(end, command, machine);

  return { placement, signs, frames, moments, world: end, run };
}

describe('scores', () => {
  test.each([
    ['score', 'arithmetic', '200 -150'],
    ['score', 'arithmetic', 'INFINITY -INFINITY'],
    ['score', 'stickiness', '50'],
    ['constraint', 'colocation', 'web with db'],
    ['cluster', 'capacity', 'utilization'],
    ['links', 'uplink', '101'],
    ['stack', 'promotion', 'node2'],
  ])('%s/%s with "%s" has those of crm_simulate, and their terms add up', async (chapter, id, value) => {
    const { placement, world } = await endOf(chapter, id, value);

    await expectScoresAsPrinted(placement, world);
  });

  test('the score that lost web stays in the last frame', async () => {
    const { placement } = await endOf('score', 'stickiness', '49');

    expect(placement.services).toEqual([{ id: 'web', machines: ['node1'], left: 'node2' }]);
    expect(placement.ranking?.lost).toEqual({ machine: 'node2', total: 99, stickiness: 49 });
  });

  test('a ping attribute is named, and has the value of the node', async () => {
    const { placement, run } = await endOf('links', 'uplink', '100');

    expect(await run('attrd_updater -Q -n pingd -N node2')).toContain('value="100"');
    expect(placement.ranking?.scores.map(({ terms }) => terms)).toEqual([
      [{ kind: 'stickiness', value: 100 }],
      [{ kind: 'attribute', name: 'pingd', value: 100 }],
    ]);
    expect(await run('ping -c 1 -W 1 192.168.90.1')).toContain(' 0 received');
    expect(placement.nodes.map(({ hasUplink }) => hasUplink)).toEqual([false, true]);
  });
});

describe('arrows', () => {
  test.each(['web with db', 'db with web', 'web with db score=500'])('"%s" points as pcs lists it', async (value) => {
    const { placement, run } = await endOf('constraint', 'colocation', value);
    const listed = await run('pcs constraint colocation');
    const [, from, to] = /(web|db)\W+with(?: resource)?\W+(web|db)/.exec(listed) ?? [];
    const [, score] = /score[=:](\w+)/.exec(listed) ?? [];

    expect(placement.arrows).toMatchObject([{ kind: 'with', from, to, isMandatory: score === 'INFINITY' }]);
    expect(scoreText(placement.arrows[0]?.score ?? 0)).toBe(score);
  });

  test.each(['db then web', 'db then web symmetrical=false', 'db then web kind=Optional'])(
    '"%s" has an arrow for stopping only if it is symmetrical',
    async (value) => {
      const { placement, run } = await endOf('constraint', 'order', value);
      const listed = await run('pcs constraint order');
      const [, first, next] = /(web|db)\W+then start(?: resource)?\W+(web|db)/.exec(listed) ?? [];
      const isMandatory = !listed.includes('Optional');

      const start = { kind: 'start', from: first, to: next, isMandatory };
      const stop = { kind: 'stop', from: next, to: first, isMandatory };
      expect(placement.arrows).toEqual(/symmetrical/.test(listed) ? [start] : [start, stop]);
    },
  );
});

test("a group's last frame has the order of the node's log", async () => {
  const { placement, run } = await endOf('resource', 'group', 'db');
  const log = await run('cat /var/log/pacemaker/pacemaker.log');
  const logged = (action: string) =>
    [...log.matchAll(new RegExp(`Result of ${action} operation for (disk|db|web) `, 'g'))].map(([, id]) => id);

  expect(placement.turns).toEqual({ start: logged('start'), stop: logged('stop') });
  expect(placement.turns?.stop).toEqual(['web', 'db']);
});

test.each([
  ['default', [4, 0, 0], [0, 0, 0]],
  ['utilization', [0, 4, 0], [4, 0, 0]],
])('with the strategy %s, the slots are the utilization', async (value, used, refused) => {
  const { placement, run } = await endOf('cluster', 'capacity', value);
  const sizes = [...(await run('pcs node utilization')).matchAll(/cpu=(\d+)/g)].map(([, size]) => Number(size));
  const capacities = placement.nodes.map(({ capacity }) => capacity);

  expect(await run('pcs resource utilization web')).toContain('cpu=4');
  expect(capacities).toEqual(sizes.map((size, at) => ({ name: 'cpu', size, used: used[at], refused: refused[at] })));
});

test.each([
  ['2', 2, ['limit reached']],
  ['3', 3, []],
  ['INFINITY', null, []],
])('with a threshold of %s, the marks are the fail count', async (value, threshold, sign) => {
  const { placement, signs, run } = await endOf('intro', 'restart', value);
  const [, count] = /node1: (\d+)/.exec(await run('pcs resource failcount show web')) ?? [];

  expect(placement.nodes.map(({ failures }) => failures)).toEqual(
    [Number(count), 0, 0].map((count) => ({ count, threshold })),
  );
  expect(signs).toEqual([sign, [], []]);
});

describe('signs', () => {
  test.each([
    ['pcs node standby node1', 'standby', 'pcs status', 'node1: standby'],
    ['pcs node maintenance node1', 'maintenance', 'pcs status', 'node1: maintenance'],
    ['pcs cluster disable node1', 'no start at boot', 'systemctl is-enabled pacemaker', 'disabled'],
  ])('"%s" marks only node1', async (value, sign, command, output) => {
    const { signs, run } = await endOf('maintenance', 'standby', value);

    expect(await run(command)).toContain(output);
    expect(signs).toEqual([[sign], [], []]);
  });

  test('a failed start bars the node', async () => {
    const { signs, run } = await endOf('apache', 'forgotten', 'rm -f /etc/httpd/conf.d/server-status.conf');

    expect(await run('pcs resource failcount show website')).toContain('node2: INFINITY');
    expect(signs).toEqual([['standby'], ['website start failed'], []]);
  });

  test('a firewall that rejects the client is named', async () => {
    const { signs, run } = await endOf('apache', 'forgotten', 'firewall-cmd --remove-service=http');

    expect(await run('firewall-cmd --query-service=http', 'node2')).toBe('no');
    expect(signs).toEqual([['standby'], ['firewall'], []]);
  });

  test.each([
    ['dont-care', false, 'promoted'],
    ['resource-only', true, 'no promotion'],
  ])("with DRBD's policy %s, node2 is barred only by the handler's constraint", async (value, isBarred, sign) => {
    const { signs, run } = await endOf('drbd-cluster', 'fence-peer', value);

    expect((await run('pcs constraint --full')).includes('drbd-fence-by-handler')).toBe(isBarred);
    expect(signs).toEqual([['standby'], [sign]]);
  });

  test('resource-and-stonith also holds the writes, for as long as DRBD reports it', async () => {
    const { signs, frames, moments } = await endOf('drbd-cluster', 'fence-peer', 'resource-and-stonith');
    const holdOf = ({ view }: Frame) => view.mechanism.placement?.nodes[0]?.heldWrites;
    const statusAt = ({ view }: Frame) =>
      printed(
        moments.findLast(({ world }) => world.now <= view.clock.now)?.world ?? expect.unreachable(),
        'drbdadm status',
      );
    const firstWith = (hold: string) => frames.find((frame) => holdOf(frame) === hold) ?? expect.unreachable();

    expect(await statusAt(firstWith('now'))).toContain('suspended:fencing');
    expect(await statusAt(firstWith('earlier'))).not.toContain('suspended:fencing');
    expect(signs).toEqual([['standby', 'writes waited'], ['no promotion']]);
  });
});

test('the weight follows web, and leaves its outline on the node that was fenced', async () => {
  const { placement, run } = await endOf('fence-levels', 'priority-race', '0s');

  expect(await run('pcs resource config web')).toContain('priority=10');
  expect(await run('pcs resource')).toMatch(/web.*Started\s+node1/);
  expect(placement.nodes).toEqual([
    { machine: 'node1', priority: 10 },
    { machine: 'node2', priority: 0, formerPriority: 10 },
  ]);
});
