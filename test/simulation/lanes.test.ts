/** The timeline's lanes are built from the history alone. Under random faults they must agree with the machines themselves. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { roleOn } from '../../src/analysis/judge/roles';
import { Projector } from '../../src/engine/feeds/projector';
import { visibleHistory } from '../../src/engine/feeds/visible-history';
import type { Fault } from '../../src/faults/fault';
import { LOCKS } from '../../src/kernel/locks';
import { everydayIf } from '../../src/kernel/test-runs';
import { startWorld } from '../../src/lab/worlds/worlds';
import { markText } from '../../src/pages/student/timeline/entry-text';
import { lanesOf } from '../../src/pages/student/timeline/lane-model';
import { withMisses } from '../../src/pages/student/timeline/with-misses';
import { accountsOf } from '../../src/views/account/accounts';
import { stateBars } from '../../src/views/account/lanes/states';
import type { HistoryEntry } from '../../src/world/history';
import type { Machine } from '../../src/world/machine';
import type { World } from '../../src/world/world';
import { machineNames, play } from './driver';

const NODES = machineNames(3);

const faults = NODES.flatMap((machine): Fault[] => [
  ...(['off', 'on', 'freeze'] as const).map((action): Fault => ({ kind: 'power', machine, action })),
  { kind: 'split', island: [machine] },
  { kind: 'process', machine, name: 'corosync', action: 'kill' },
  { kind: 'fence', machine, state: 'fails' },
  { kind: 'heal' },
]);

function stateOf(world: World, name: string): string {
  const { power, cluster } = new Projector(() => {}).machines(world)[name] ?? {};
  if (power === 'paused') return 'paused';
  if (power !== 'running') return power === 'booting' ? power : 'off';
  return !cluster?.members.length ? 'outside' : cluster.quorate ? 'quorate' : 'inquorate';
}

/** The state with which a machine's lane ends, under any timer's bar. A quorate member has none. */
function drawnState(history: readonly HistoryEntry[], name: string, end: number): string {
  const own = history.filter(({ machine }) => machine === name);
  const kind = stateBars(own, 0, end, false).find(({ isOpen }) => isOpen)?.kind ?? 'quorate';
  if (kind === 'killed' || kind === 'left') return 'outside';

  return kind === 'crashed' ? 'off' : kind;
}

for (const [seed, numRuns] of [6, 60].entries())
  test(`lanes tell power, quorum, fencing and placement truly in ${numRuns} runs`, {
    ...everydayIf(seed === 0),
    timeout: 600_000,
  }, async () => {
    const start = await startWorld('after-practice-trio', 1);
    const seen = new Set<string>();
    const check = (world: World) => {
      const drill: World = { ...world, lab: { id: 'drill', reached: {}, locked: [...LOCKS], began: world.sequence } };
      for (const machine of NODES)
        expect(drawnState(visibleHistory(drill), machine, world.now + 1), `${machine} in a drill`).toBe(
          stateOf(world, machine),
        );
      for (const { machine, marks } of lanesOf(
        NODES,
        withMisses(world.history, accountsOf(world, [])),
        world.now + 1,
      )) {
        const state = stateOf(world, machine);
        const real = world.machines[machine] as Machine;
        expect(drawnState(world.history, machine, world.now + 1), machine).toBe(state);
        seen.add(state);
        const fenced = marks.findLast(({ type, entry }) => type === 'fence' && entry.kind === 'pacemaker.fenced');
        if (fenced && (state === 'quorate' || state === 'inquorate' || state === 'outside')) {
          // A change of membership can hold the result back until long after the boot.
          const request = world.history.findLast(
            ({ id, kind, facts }) => id < fenced.entry.id && kind === 'pacemaker.fencing' && facts.node === machine,
          );
          expect(real.bootedAt, `${machine} has booted since its fencing`).toBeGreaterThan(request?.time ?? Number.NaN);
          seen.add('fenced');
        }
        // This cluster's host map is right.
        expect(marks.filter(({ entry }) => entry.facts.hit ?? entry.facts.insteadOf)).toEqual([]);
        const last = marks.findLast(({ entry }) => entry.facts.resource === 'vip' && entry.time >= real.bootedAt);
        if (state === 'quorate' && last?.type !== 'failed')
          expect(last?.type === 'started', `vip on ${machine}`).toBe(Boolean(roleOn(real, 'vip')));
      }
    };
    const step = fc.tuple(fc.constantFrom(...faults), fc.constantFrom(2, 9, 25, 70));
    const property = fc.property(fc.array(fc.noBias(step), { minLength: 3, maxLength: 4 }), async (steps) => {
      await play(
        start,
        steps.flatMap(([fault, wait]) => [{ fault }, { wait }]),
        (done, world) => 'wait' in done && check(world),
      );
    });
    await fc.assert(property, { seed, numRuns, endOnFailure: true });
    expect([...seen]).toEqual(expect.arrayContaining(['quorate', 'paused', 'off', 'fenced']));
  });

test('a fencing that hits the wrong machine is drawn on both lanes as what it was', async () => {
  const { world } = await play(await startWorld('after-practice-trio', 1), [
    { node: 'node1', cmd: 'pcs stonith update kvm pcmk_host_map=node3:node1' },
    { wait: 10 },
    { fault: { kind: 'split', island: ['node3'] } },
    { wait: 30 },
  ]);
  const [target, bystander] = lanesOf(
    ['node3', 'node1'],
    withMisses(world.history, accountsOf(world, [])),
    world.now,
  ).map(({ marks }) => marks.map(({ entry }) => markText(entry, 'en')));
  expect(target).toContain('missed: hit node1');
  expect(target).not.toContain('fenced');
  expect(bystander).toContain('fenced by mistake');
});

test('the second start in a split brain is not called a recovery', async () => {
  const { world } = await play(await startWorld('after-practice-unfenced', 1), [
    { fault: { kind: 'split', island: ['node1'] } },
    { wait: 30 },
  ]);
  expect(
    accountsOf(world, [])
      .at(-1)
      ?.phases.map(({ name }) => name),
  ).toEqual(['token', 'membership', 'takeover', 'danger']);
});
