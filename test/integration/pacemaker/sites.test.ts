import { beforeAll, describe, expect, it } from 'vitest';
import { explainPlacement, explainQuorum } from '../../../src/engine/feeds/explanations';
import { Projector } from '../../../src/engine/feeds/projector';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { randomInteger } from '../../../src/kernel/random';
import { everydayIf } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { grantedTickets } from '../../../src/pacemaker/cib/tickets';
import { Simulation } from '../../../src/simulation/simulation';
import { resourcesOf } from '../../../src/views/resources';
import type { World } from '../../../src/world/world';

const SITES = [['node1', 'node2'], ['node3', 'node4'], ['arbitrator']];
const SEEDS = Array.from({ length: Number(process.env.QUORATE_SEEDS ?? 8) }, (_, at) => at + 1);

let simulation: Simulation;

async function begin(seed = 1): Promise<void> {
  simulation = Simulation.ofFork(await startWorld('booth', seed));
}

const pass = (seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000);
const inject = (faults: Fault[]) =>
  simulation.runtime.transact((world) => faults.map((fault) => injectFault(world, fault)));
const entries = (kind: string) => simulation.world.history.filter((entry) => entry.kind.startsWith(kind));
const holders = () =>
  Object.values(simulation.world.machines).flatMap((machine) =>
    grantedTickets(machine).length > 0 ? machine.name : [],
  );
const between = (one: string[], other: string[], how: object) =>
  one.flatMap((from) => other.map((to): Fault => ({ kind: 'link', from, to, ...how })));

/** Something happens to a site, or to the way to another. */
function mishap(world: World): Fault[] {
  const draw = (most: number) => randomInteger(world, 0, most);
  const at = draw(2);
  const [one = [], other = []] = [SITES[at], SITES[(at + 1 + draw(1)) % 3]];
  const ways = [{ cut: true }, { cut: true, oneWay: true }, { delay: draw(9000) }, { flap: { down: 70, up: 9 } }];
  const all: Fault[][] = [
    ...ways.map((how) => between(one, other, how)),
    [{ kind: 'heal' }, { kind: 'split', island: one }],
    [{ kind: 'split', island: one }],
    one.map((machine) => ({ kind: 'power', machine, action: 'reset' })),
    one.map((machine) => ({ kind: 'process', machine, name: 'boothd', action: 'kill' })),
    [{ kind: 'heal' }],
  ];
  return all[draw(all.length - 1)] ?? [];
}

beforeAll(() => begin(), 120_000);

describe('a ticket', { timeout: 120_000 }, () => {
  for (const seed of SEEDS)
    it(`is never on two sites, and on one when all is whole again (seed ${seed})`, everydayIf(seed === 1), async () => {
      await begin(seed);
      for (let step = 0; step < 10; step++) {
        inject(simulation.runtime.transact(mishap));
        await pass(simulation.runtime.transact((world) => randomInteger(world, 1, 200)));
      }
      inject([{ kind: 'heal' }]);
      await pass(400);
      expect(entries('danger.ticket')).toEqual([]);
      expect(SITES).toContainEqual(holders());
    });

  it('stays where the arbitrator still hears it, even if that has forgotten its promise', async () => {
    await begin();
    inject(between(['node1', 'node2'], ['node3', 'node4'], { cut: true }));
    await pass(300);
    expect(holders()).toEqual(['node1', 'node2']);
    inject([
      { kind: 'split', island: ['node1', 'node2'] },
      { kind: 'power', machine: 'arbitrator', action: 'reset' },
    ]);
    await pass(200);
    expect(holders()).toEqual(['node3', 'node4']);
    expect(entries('danger')).toEqual([]);
  });

  it('is reported when it is forced on a second site', async () => {
    await begin();
    await simulation.command('node3', 'crm_ticket -t webticket -g --force');
    expect(entries('danger').map(({ kind }) => kind)).toEqual(['danger.ticket-twice']);
  });
});

it('shows two clusters apart, with the same ids of nodes and resources', async () => {
  await begin();
  const { world } = simulation;
  const machines = new Projector(() => {}).machines(world);
  expect(resourcesOf(world, machines).resources).toMatchObject({
    'app@siteA': { idle: null },
    'app@siteB': { idle: 'stopped' },
    'booth-booth-ip@siteB': { address: '192.168.90.222', parent: 'booth-booth-group@siteB' },
  });
  expect(explainQuorum(world, {}).map(({ partition }) => partition.machines)).toEqual(SITES.slice(0, 2));
  expect(JSON.stringify((await explainPlacement(world, machines, 'app@siteB'))?.explanation)).not.toMatch(/node[12]/);
});
