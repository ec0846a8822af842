/** Labs draw the scheduler's reasons that their goals are about. */
import { expect, test, vi } from 'vitest';
import { PlacementFeed } from '../../../../src/engine/feeds/placement-feed';
import { sceneViewOf } from '../../../../src/engine/feeds/scene-view';
import { type Attempt, attemptPolicy } from '../../../../src/engine/policy/attempt-policy';
import type { PublicView } from '../../../../src/engine/view';
import { perform } from '../../../../src/simulation/scripts/perform';
import { Simulation } from '../../../../src/simulation/simulation';
import type { World } from '../../../../src/world/world';
import { courseLab } from '../../changes/attempt';
import { solutionOf } from '../storage/play-lab';
import { expectScoresAsPrinted, printed } from './printed';

vi.setConfig({ testTimeout: 120_000 });

async function viewIn(id: string, world: World, attempt: Partial<Attempt> = {}): Promise<PublicView> {
  const { goals, machines } = (await courseLab(id)).lab;
  const policy = attemptPolicy({ progress: { id } as Attempt['progress'], ...attempt });

  return { ...sceneViewOf(world), policy, lab: { id, goals, machines, verdicts: [], hints: [], exam: null } };
}

async function placementOfView(view: PublicView, world: World) {
  const feed = new PlacementFeed(() => {});

  feed.addTo(view, world);
  await vi.dynamicImportSettled();
  return feed.addTo(view, world).mechanism.placement;
}

const placementIn = async (id: string, world: World, attempt?: Partial<Attempt>) =>
  placementOfView(await viewIn(id, world, attempt), world);

const solved = async (id: string) => (await solutionOf(id)).at(-1) ?? expect.unreachable();

test("score has A's scores, with the share of B", async () => {
  const world = await solved('score');
  const placement = (await placementIn('score', world)) ?? expect.unreachable();
  const chosen = placement.ranking?.scores.find(({ isChosen }) => isChosen);

  expect(placement.parts).toEqual(['scores', 'constraints']);
  expect(placement.arrows).toMatchObject([{ kind: 'with', from: 'B', to: 'A', isMandatory: true }]);
  expect(placement.ranking?.resource).toBe('A');
  expect(chosen?.terms).toContainEqual({ kind: 'resource', name: 'B', value: 1500 });
  await expectScoresAsPrinted(placement, world);
});

test('a lab about constraints has one arrow for each, and none that would misstate its order', async () => {
  const simulation = Simulation.ofFork(await solved('score'));
  const command = 'pcs constraint order A then B kind=Optional; pcs constraint order stop B then start A kind=Optional';
  await perform(simulation, { machines: ['node1'], command });

  expect(await printed(simulation.world, 'pcs constraint order')).toMatch(/stop.*B.*then start.*A/);
  expect((await placementIn('score', simulation.world))?.arrows).toMatchObject([
    { kind: 'with', from: 'B', to: 'A' },
    { kind: 'start', from: 'A', to: 'B', isMandatory: false },
  ]);
});

test("drbd's arrows tell that the web site needs the promoted copy", async () => {
  const world = await solved('drbd');

  expect((await placementIn('drbd', world))?.arrows).toMatchObject([
    { kind: 'with', from: 'web', to: 'data-clone', role: 'promoted' },
    { kind: 'start', from: 'data-clone', to: 'web', role: 'promoted' },
  ]);
});

test('a lab that locks `why` has none', async () => {
  const world = await solved('score');
  const view: PublicView = { ...(await viewIn('score', world)), locked: ['why'] };

  expect(await placementOfView(view, world)).toBeUndefined();
});

test('priority-fencing has the weight on the node of the database', async () => {
  const world = await solved('priority-fencing');
  const [, home] = /db\s.*Started\s+(node\d)/.exec(await printed(world, 'pcs resource')) ?? [];
  const nodes = (await placementIn('priority-fencing', world))?.nodes ?? [];

  expect(nodes.filter(({ priority }) => priority)).toEqual([{ machine: home, priority: 10 }]);
});

test('pg-replication bars the former primary until it is repaired', async () => {
  const worlds = await solutionOf('pg-replication');
  const fenced = worlds.at(-4) ?? expect.unreachable();
  const bansIn = async (world: World) => (await placementIn('pg-replication', world))?.nodes.map(({ bans }) => bans);

  expect(await printed(fenced, 'pcs resource failcount show db', 'node2')).toContain('node1: INFINITY');
  expect(await bansIn(fenced)).toEqual([[{ kind: 'failure', resource: 'db', operation: 'start' }], []]);
  expect(await bansIn(worlds.at(-1) ?? fenced)).toEqual([[], []]);
});

test('a drill and a challenge have none, nor has a lab about something else', async () => {
  const { start } = await courseLab('lost-uplink');

  expect(await placementIn('lost-uplink', start)).toBeDefined();
  expect(await placementIn('lost-uplink', start, { lab: { isDrill: true } })).toBeUndefined();
  expect(await placementIn('lost-uplink', start, { mode: 'challenge' })).toBeUndefined();
  expect(await placementIn('bonded-link', start)).toBeUndefined();
});
