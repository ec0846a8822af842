/** The sites that the topology draws, against what booth, crm_ticket and pcs dr print in the same world. */
import { expect, test } from 'vitest';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import type { PublicView } from '../../../src/engine/view';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { siteName } from '../../../src/pages/shared/state/cluster';
import { bottomOf, rightOf } from '../../../src/pages/student/topology/layout/geometry';
import { layOut } from '../../../src/pages/student/topology/layout/layout';
import { linkArcsOf } from '../../../src/pages/student/topology/layout/link-arcs';
import { type SceneOptions, sceneOf } from '../../../src/pages/student/topology/scene/scene';
import { ticketsAt } from '../../../src/pages/student/topology/voting/tickets';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';
import { COLUMN } from './drawn';

const SITES = { node1: '192.168.90.221', node3: '192.168.90.222' } as const;
const MEMBERS = { ...SITES, arbitrator: '192.168.90.150' } as const;

async function watch(world: string) {
  const machines = machinesOf(await startWorld(world, 1));
  const { simulation, run } = machines;
  await machines.wait(5);

  const view = () => sceneViewOf(simulation.world);
  const isolate = (...island: string[]) =>
    simulation.runtime.transact((draft) => injectFault(draft, { kind: 'split', island }));

  const ticketAt = (node: string) => {
    const shown = view();
    return ticketsAt(shown, shown.machines[node]?.site ?? '')[0] ?? expect.unreachable();
  };
  const hasLastingVote = (node: string, voter: string) =>
    ticketAt(node).ballot?.votes.some((vote) => vote.voter === voter && !vote.expiry);

  /** The site's voters, after checking the ticket against the cluster and the votes against each member's list. */
  const checkedAt = async (node: keyof typeof SITES) => {
    const { isGranted, ballot } = ticketAt(node);
    const granted = await run(node, 'crm_ticket --ticket webticket --get-attr granted --default false');
    expect(isGranted).toBe(granted.trim() === 'true');

    const voters = (ballot?.votes ?? []).map(({ voter }) => voter).sort();
    for (const [member, address] of Object.entries(MEMBERS)) {
      const leader = /leader: ([\w.]+)/.exec(await run(member, `booth list -s ${address}`))?.[1];
      // Without a leader, a site votes for itself, which `booth list` doesn't show.
      if (leader !== 'NONE') expect(voters.includes(member), member).toBe(leader === SITES[node]);
    }
    return voters;
  };

  return { ...machines, view, isolate, ticketAt, hasLastingVote, checkedAt };
}

function cutsIn(view: PublicView, options: SceneOptions = {}): string[] {
  const scene = sceneOf(view, options);
  const arcs = linkArcsOf(view, scene, layOut(view, scene, COLUMN));
  return arcs.flatMap(({ from, to, state }) => (state === 'cut' ? `${from} – ${to}` : []));
}

test('the ticket of an isolated site runs down, and then follows the votes', async () => {
  const { run, wait, isolate, ticketAt, checkedAt, simulation } = await watch('after-booth');
  expect(await checkedAt('node1')).toEqual(['arbitrator', 'node1', 'node3']);
  expect(await checkedAt('node3')).toEqual([]);
  expect(ticketAt('node1').ballot?.expiry).toBeUndefined();

  isolate('node1', 'node2');
  await wait(1);
  const { until } = ticketAt('node1').ballot?.expiry ?? expect.unreachable();
  const expiry = await run('node1', `date -d @${Math.floor((simulation.world.epoch + until) / 1000)} '+%F %T'`);
  expect(await run('node1', 'booth list')).toContain(`expires: ${expiry.trim()}`);

  await wait((until - simulation.world.now) / 1000 + 30);
  expect(await checkedAt('node1')).toEqual(['node1']);
  expect(await checkedAt('node3')).toEqual(['arbitrator', 'node3']);
  expect([ticketAt('node1').isGranted, ticketAt('node3').isGranted]).toEqual([false, true]);
});

test('a vote lasts if the holder goes on hearing from that member', async () => {
  const { run, wait, isolate, ticketAt, hasLastingVote } = await watch('after-booth');
  const lastHeard = async () => (await run('node1', 'booth peers')).match(/last recv: .*/g) ?? [];

  isolate('node3', 'node4');
  await wait(1);
  const drawn = ['node3', 'arbitrator'].map((voter) => hasLastingVote('node1', voter));
  expect(ticketAt('node1').ballot?.expiry).toBeUndefined();

  const before = await lastHeard();
  await wait(70);
  expect(drawn).toEqual([false, true]);
  expect((await lastHeard()).map((line, at) => line !== before[at])).toEqual(drawn);
});

test('a site that is off keeps its votes until its ticket expires', async () => {
  const { run, ticketAt } = await watch('after-booth');
  await run('host', 'virsh destroy node1; virsh destroy node2');

  const { isGranted, ballot } = ticketAt('node1');
  expect(await run('node3', `booth list -s ${SITES.node3}`)).toContain(`leader: ${SITES.node1}`);
  expect(isGranted).toBe(false);
  expect(ballot?.expiry).toBeDefined();
  expect(ballot?.votes.map(({ expiry }) => expiry !== undefined)).toEqual([true, true]);
});

test('a split is one gap between each two sites, and moves no machine', async () => {
  const { view, isolate } = await watch('after-booth');
  const boxes = () => layOut(view(), sceneOf(view()), COLUMN).units.map(({ box }) => box);
  const before = boxes();
  expect(cutsIn(view())).toEqual([]);

  isolate('node3', 'node4');

  expect(cutsIn(view())).toEqual(['siteA – siteB', 'siteB – arbitrator']);
  expect(cutsIn(view(), { level: 'details' })).toEqual(['siteA – siteB', 'siteB – arbitrator']);
  expect(boxes()).toEqual(before);
});

test('a cut between only some of their machines leaves the link between two sites poor', async () => {
  const { view, isolate } = await watch('after-booth');
  isolate('node4');

  const scene = sceneOf(view());
  const arcs = linkArcsOf(view(), scene, layOut(view(), scene, COLUMN));
  expect(cutsIn(view())).toEqual(['node3 – node4']);
  expect(arcs.find(({ from, to }) => from === 'siteA' && to === 'siteB')?.state).toBe('poor');
});

test.each([COLUMN, { width: 330, height: 320 }])('the arbitrator stands above the sites in $width px', async (size) => {
  const view = (await watch('after-booth')).view();
  const { units, grounds, fits, width } = layOut(view, sceneOf(view, { aspects: ['sites'] }), size);
  const [left = expect.unreachable(), right = expect.unreachable()] = grounds?.values() ?? [];
  const arbitrator = units.find(({ key }) => key === 'arbitrator') ?? expect.unreachable();

  expect(fits).toBe(true);
  expect(bottomOf(arbitrator.box)).toBeLessThan(left.top);
  expect(rightOf(left)).toBeLessThan(right.left);
  expect(rightOf(right)).toBeLessThanOrEqual(width);
});

test("a drill shows neither booth's votes nor the cut", async () => {
  const { view, isolate, simulation } = await watch('after-booth');
  isolate('node1', 'node2');

  const whole = view();
  const locked = { ...simulation.world, lab: { locked: ['faults', 'causes'] } } as unknown as World;
  const shown = concealed(locked, whole, { ...whole.policy, showsFaults: false });

  expect(ticketsAt(shown, shown.machines.node1?.site ?? '')).toEqual([{ name: 'webticket', isGranted: true }]);
  expect(cutsIn(shown)).toEqual([]);
});

test('a site has the role that pcs dr gives it, also while it is off', async () => {
  const { run, view } = await watch('after-recovery');
  const roles = () => view().mechanism.voting?.siteRoles.map(({ site, role }) => `${siteName(site)} ${role}`);
  const printedOn = async (node: string) => /Local site:\s+Role: (\w+)/.exec(await run(node, 'pcs dr config'))?.[1];

  const printed = [`pair ${await printedOn('node1')}`, `spare ${await printedOn('node3')}`];
  expect(roles()).toEqual(printed.map((each) => each.toLowerCase()));

  await run('host', 'virsh destroy node1; virsh destroy node2');
  await run('node4', 'rm /var/lib/pcsd/disaster-recovery');
  expect(roles()).toEqual(['pair primary']);
});
