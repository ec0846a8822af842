/** Under random faults and host maps, what the topology says of a cluster is what the history says happened. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { roleOn } from '../../src/analysis/judge/roles';
import { Projector } from '../../src/engine/feeds/projector';
import { EMPTY_VIEW, type PublicView } from '../../src/engine/view';
import type { Fault } from '../../src/faults/fault';
import { everydayIf } from '../../src/kernel/test-runs';
import { sectionsOf } from '../../src/pages/student/topology/scene/equipment';
import { mechanismOf } from '../../src/views/mechanism';
import { resourcesOf } from '../../src/views/resources';
import type { Machine } from '../../src/world/machine';
import type { World } from '../../src/world/world';
import { playScene } from '../integration/scenes';

const NODES = ['node1', 'node2', 'node3'];
const POWER = new Map([
  ['power.on', 'booting'],
  ['power.booted', 'running'],
  ['power.resumed', 'running'],
  ['power.off', 'off'],
  ['power.crash', 'crashed'],
  ['power.paused', 'paused'],
]);

const fault = fc
  .constantFrom(...NODES)
  .chain((machine) =>
    fc.constantFrom<Fault>(
      ...(['off', 'reset', 'crash', 'freeze'] as const).map((action) => ({ kind: 'power', machine, action }) as const),
      { kind: 'split', network: 'internal', island: [machine] },
      { kind: 'cable', machine, nic: 'eth1', plugged: false },
      { kind: 'process', machine, name: 'corosync', action: 'kill' },
      { kind: 'process', machine, resource: 'website', action: 'kill' },
      { kind: 'fence', machine, state: 'fails' },
    ),
  );
const run = fc.record({
  plugs: fc.oneof(fc.constant(NODES), fc.shuffledSubarray(NODES, { minLength: 3 })),
  delay: fc.constantFrom(0, 3),
  faults: fc.array(fault, { minLength: 1, maxLength: 2 }),
});

function viewOf(world: World): PublicView {
  const machines = new Projector(() => {}).machines(world);
  return { ...EMPTY_VIEW, machines, ...resourcesOf(world, machines), mechanism: mechanismOf(world, machines) };
}

function checkCards({ history }: World, view: PublicView): void {
  for (const { machine = expect.unreachable(), partition } of sectionsOf(view).flatMap(({ equipment }) => equipment)) {
    const own = history.filter((entry) => entry.machine === machine.name);
    expect(machine.power).toBe(POWER.get(own.findLast(({ kind }) => POWER.has(kind))?.kind ?? 'power.booted'));
    const ring = own.findLast(({ kind }) => /^(membership\.formed|power\.|corosync\.ended)/.test(kind));
    if (ring?.kind === 'membership.formed')
      expect(partition?.belief.members).toEqual((ring.facts.members as number[]).map((id) => `node${id}`));
    if (machine.power !== 'running') expect(partition).toBeUndefined();
  }
}

function checkPlacement({ history, machines }: World, view: PublicView): void {
  for (const id of ['vip', 'website'])
    for (const node of NODES) {
      const last = history.findLast(({ kind, machine, facts }) =>
        /^resource\./.test(kind) ? facts.resource === id && facts.node === node : POWER.has(kind) && machine === node,
      );
      const place = view.resources[id]?.places.find(({ machine }) => machine === node);
      const isMember = view.machines[node]?.state === 'member';
      if (place?.state === 'started' && isMember) expect(last?.kind).toMatch(/^resource\.(started|found)/);
      // The DC records a stop a few milliseconds after it has happened.
      if (last?.kind === 'resource.started' && isMember && roleOn(machines[node] as Machine, id))
        expect(place).toBeDefined();
      if (view.machines[node]?.power !== 'running') expect(place?.state ?? 'lost').toBe('lost');
    }
}

/** The run's host map says which machine each fencing must have hit. */
function checkShots({ history, now }: World, view: PublicView, plugs: readonly string[]): void {
  const { shots } = view.mechanism;
  for (const { facts } of history.filter(({ kind, time }) => kind === 'pacemaker.fenced' && time > now - 500))
    if (facts.ok) expect(shots.map(({ target }) => target)).toContain(facts.node);
  for (const { by, target, state, hit } of shots) {
    const plug = plugs[NODES.indexOf(target)];
    if (hit !== null) expect(hit).toBe(plug);
    if (state !== 'done') continue;
    const [request, result] = history
      .filter(({ kind, facts }) => /^pacemaker\.fenc/.test(kind) && facts.node === target)
      .slice(-2);
    expect(result?.facts).toMatchObject({ by, ok: true });
    const until = history.filter(({ id }) => id < (result?.id ?? 0));
    const lostPower = until.some(
      ({ id, kind, machine }) => id > (request?.id ?? 0) && kind === 'power.off' && machine === plug,
    );
    expect(hit).toBe(lostPower ? plug : null);
    const wasDown = /off|crash/.test(
      until.findLast(({ kind, machine }) => POWER.has(kind) && machine === target)?.kind ?? '',
    );
    expect(view.machines[target]?.fence?.hasMissed ?? false).toBe(plug !== target && !wasDown);
  }
}

for (const [seed, runs] of [10, 120].entries())
  test(
    `power, membership, fencing and placement are drawn as they happened in ${runs} runs`,
    everydayIf(seed === 0),
    async () => {
      const seen = new Set<string>();
      const property = fc.property(fc.noBias(run), async ({ plugs, delay, faults }) => {
        const map = NODES.map((node, at) => `${node}:${plugs[at]}`).join(';');
        const setup = [['node1', `pcs stonith update kvm "pcmk_host_map=${map}" pcmk_delay_base=${delay}`]] as const;
        const worlds = await playScene({ cluster: 'trio', setup, faults, seconds: 30 });
        for (const world of worlds.filter((each, at) => each.history !== worlds[at - 1]?.history)) {
          const view = viewOf(world);
          checkCards(world, view);
          checkPlacement(world, view);
          checkShots(world, view, plugs);
          for (const { hit, target } of view.mechanism.shots) if (hit) seen.add(hit === target ? 'right' : 'wrong');
        }
      });
      await fc.assert(property, { seed, numRuns: runs, endOnFailure: true });
      expect([...seen].sort()).toEqual(['right', 'wrong']);
    },
  );
