/** SBD as it is drawn, against what `sbd` prints in the same world. */
import { describe, expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { concealed } from '../../../src/engine/feeds/concealment';
import { recordFigure } from '../../../src/engine/figures/figure-run';
import { unpackFrames } from '../../../src/engine/figures/recording';
import { branchTimers } from '../../../src/engine/timeline/branch-timers';
import type { PublicView } from '../../../src/engine/view';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { fencingGlyphOf, fencingWayOf, withSbdTimers } from '../../../src/pages/student/topology/sbd/fencing';
import { courseLab } from '../changes/attempt';
import { open } from '../engine/learner';
import { printed } from './printed';
import { after, solutionOf, viewOf } from './storage/play-lab';

const pairAfter = async (script: string) => after(await startWorld('after-sbd-disk', 1), script);

const nodeIn = ({ roles }: PublicView, name: string) => roles.sbd?.nodes.find(({ machine }) => machine === name);

async function runOf(id: string, value: string) {
  const explainer = (await loadChapter('sbd')).explainers.find((each) => each.id === id);
  if (!explainer) throw new Error(`there is no figure ${id}`);

  const { recording, lanes } = await recordFigure({ explainer, value });
  const barsOf = (name: string) => lanes?.lanes.find(({ machine }) => machine === name)?.bars ?? [];
  return { barsOf, views: recording ? unpackFrames(recording).map(({ view }) => view) : [] };
}

test('the slots and timeouts are those that sbd lists and dumps', async () => {
  const world = await pairAfter('host# virsh destroy node1\nwait# 9');
  const view = await viewOf(world);
  const { disks: [disk] = [], msgwaits: [msgwait] = [] } = view.roles.sbd ?? {};

  const listed = (await printed(world, 'node2', 'sbd -d /dev/vdc list')).trim().split('\n');
  const slots = disk?.slots.map(({ node, message }) => [node, message ?? 'clear']);
  expect(slots).toEqual(listed.map((line) => line.split('\t').slice(1, 3)));
  expect(slots).toContainEqual(['node1', 'reset']);

  const dump = await printed(world, 'node2', 'sbd -d /dev/vdc dump');
  const timeoutOf = (name: string) => 1000 * Number(new RegExp(`\\(${name}\\) *: (\\d+)`).exec(dump)?.[1]);
  expect(nodeIn(view, 'node2')?.watchdog?.timeoutMs).toBe(timeoutOf('watchdog'));
  expect(msgwait).toMatchObject({ machine: 'node2', target: 'node1' });
  expect(msgwait && msgwait.until - msgwait.since).toBe(timeoutOf('msgwait'));
  expect(fencingWayOf(view, 'node1')).toBe('message');
});

test('a lab’s timeline has a bar for msgwait', async () => {
  const { engine, type } = await open('sbd-disk', { world: 'after-sbd-disk' });
  await engine.fault({ kind: 'power', machine: 'node1', action: 'off' });
  await type('node2', 'sleep 30');
  const { present } = await branchTimers(engine);
  await engine.close();

  expect(present.filter(({ kind }) => kind === 'msgwait')).toMatchObject([{ machine: 'node2', subject: 'node1' }]);
});

test('a wire is lost where sbd cannot read the disk, and that watchdog is still fed', async () => {
  const world = await pairAfter('host# virsh detach-disk node2 vdc\nwait# 20');
  const view = await viewOf(world);

  expect(await printed(world, 'node1', 'sbd -d /dev/vdc dump')).toContain('is dumped');
  expect(await printed(world, 'node2', 'sbd -d /dev/vdc dump')).toContain('unreadable');
  expect(view.roles.sbd?.disks[0]?.readers).toEqual([
    { machine: 'node1', state: 'up' },
    { machine: 'node2', state: 'lost' },
  ]);
  expect(nodeIn(view, 'node2')?.daemon).toBe('feeding');
  expect(nodeIn(view, 'node2')?.watchdog).not.toHaveProperty('until');
});

test.each([
  ['a hanging sbd', 'node1# pkill -STOP sbd', 'hanging'],
  ['a kernel panic', 'fault# {kind: power, machine: node1, action: crash}', 'hanging'],
  [
    'the loss of the disk and the peer',
    'host# virsh detach-disk node1 vdc; virsh destroy node2\nwait# 8',
    'withholding',
  ],
])('after %s, the ring runs out when the node resets', async (_, script, daemon) => {
  const world = await pairAfter(script);
  const before = nodeIn(await viewOf(world), 'node1');
  expect(before).toMatchObject({ daemon, watchdog: { timeoutMs: 5000, until: expect.any(Number) } });

  const later = await after(world, 'wait# 6');
  const reset = later.history.findLast(({ kind, machine }) => kind === 'power.off' && machine === 'node1');
  expect(before?.watchdog?.until).toBe(reset?.time);
  expect(nodeIn(await viewOf(later), 'node1')?.resetAt).toBe(reset?.time);
});

test('only a power device strikes with a bolt', async () => {
  const solved = (await solutionOf('self-fencing')).at(-1) ?? (await courseLab('self-fencing')).start;
  const diskless = await viewOf(await after(solved, 'host# virsh destroy node3\nwait# 12'));
  expect(diskless.mechanism.shots).toMatchObject([{ target: 'node3', state: 'pending' }]);
  expect(fencingWayOf(diskless, 'node3')).toBe('watchdog');

  const powered = await startWorld('after-practice-qdevice', 1);
  const fenced = await viewOf(await after(powered, 'node1# pcs stonith fence node2'));
  expect(fencingGlyphOf(fenced, 'node2')).toBe('bolt');
});

test('without a fence device, a fencing is a reset only where SBD does it', async () => {
  const script =
    "node1# pcs stonith delete $(pcs stonith config | awk '/Resource:/ {print $2}')\nnode1# pcs stonith fence node2";
  const bare = await viewOf(await after(await startWorld('after-practice-pair', 1), script));
  expect(Object.values(bare.resources).filter(({ isFenceDevice }) => isFenceDevice)).toEqual([]);
  expect(bare.machines.node2?.fence?.state).toBe('failed');
  expect(fencingGlyphOf(bare, 'node2')).toBe('bolt');

  const diskless = await viewOf((await solutionOf('self-fencing')).at(-1) ?? expect.unreachable());
  expect(fencingGlyphOf(diskless, 'node3')).toBe('reset');
});

test('a fence agent’s timer becomes the msgwait of its own target only', async () => {
  const view = await viewOf(await pairAfter('host# virsh destroy node1\nwait# 9'));
  const wait = view.mechanism.waits.find(({ kind }) => kind === 'fence-agent') ?? expect.unreachable();

  expect(withSbdTimers(view, wait, false)?.kind).toBe('self-fence');
  expect(withSbdTimers(view, { ...wait, subject: 'node3' }, false)?.kind).toBe('fence-agent');
});

test('where faults are withheld, SBD shows no lost disk, and still no bolt', async () => {
  const world = await pairAfter('host# virsh destroy node1\nwait# 9');
  const whole = await viewOf(world);
  const { lab } = (await courseLab('sbd')).start;
  const shown = concealed({ ...world, lab: lab && { ...lab, locked: ['faults'] } }, whole, {
    ...whole.policy,
    showsFaults: false,
  });

  expect(shown.roles.sbd).toBeUndefined();
  expect(shown.mechanism.shots).toMatchObject([{ target: 'node1', device: null }]);
  expect(fencingGlyphOf(shown, 'node1')).toBe('reset');
});

describe('the figure of the watchdog', () => {
  test('survives a hang just short of the timeout', async () => {
    const { barsOf } = await runOf('watchdog', '4.9');
    expect(barsOf('node1').map(({ kind }) => kind)).toEqual(['serving', 'watchdog', 'serving']);
  });

  test('ends a hang just beyond it in a reset, which the other node waits out', async () => {
    const { barsOf, views } = await runOf('watchdog', '5.1');
    const [, watchdog, reset] = barsOf('node1');
    const msgwait = barsOf('node2').find(({ kind }) => kind === 'msgwait');

    expect([watchdog?.kind, reset?.kind]).toEqual(['watchdog', 'reset']);
    expect(watchdog && watchdog.to - watchdog.from).toBe(5000);
    expect(msgwait && msgwait.to - msgwait.from).toBe(10_000);
    expect(new Set(views.map((view) => fencingWayOf(view, 'node1')))).toEqual(new Set(['message']));
  });
});
