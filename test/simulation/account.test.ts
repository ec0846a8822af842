/** Under random faults, an account must agree with the machines themselves and with a real request. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { experiment } from '../../src/analysis/diagnosis/experiment';
import { observe } from '../../src/analysis/judge/observe';
import { PRESETS } from '../../src/faults/fault';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { CLUSTER_IDS } from '../../src/lab/worlds/practice-clusters';
import { OUTCOME_TONES } from '../../src/pages/student/timeline/account-text';
import { type Account, compareAccounts } from '../../src/views/account/account-view';
import type { World } from '../../src/world/world';
import { type Mishap, practiceRun } from './account-runs';

const SEED = Number(process.env.ACCOUNT_SEED ?? 95);
const FENCING = ['works', 'fails', 'hangs', 'disabled'] as const;

/** Every kind of fault, clicked and typed. */
const mishapsOf = (machine: string): Mishap[] => [
  { kind: 'split', island: [machine] },
  ...(['off', 'reset', 'crash', 'freeze', 'shutdown'] as const).map(
    (action): Mishap => ({ kind: 'power', machine, action }),
  ),
  { kind: 'cable', machine, nic: 'eth1', plugged: false },
  { kind: 'link', from: machine, cut: true },
  { kind: 'process', machine, resource: 'website', action: 'kill' },
  { kind: 'process', machine, name: 'corosync', action: 'kill' },
  { kind: 'disk', machine, action: 'fill' },
  { kind: 'load', machine, average: 40 },
  ...PRESETS.map((preset): Mishap => ({ kind: 'preset', preset, machine })),
  { machine, command: 'iptables -A INPUT -p udp -j DROP; iptables -A OUTPUT -p udp -j DROP' },
  { machine, command: 'killall -9 httpd' },
  { machine: 'host', command: `virsh destroy ${machine}` },
];

interface Case {
  readonly mishap: number;
  readonly fencing: (typeof FENCING)[number];
  readonly waits: readonly number[];
}

/** Whether some fencer is working on a request. */
const awaitsFencing = ({ machines }: World): boolean =>
  Object.values(machines).some(
    ({ power, pacemaker }) =>
      power === 'running' &&
      pacemaker?.fencer?.requests.some(({ action, state }) => action !== 'on' && state.kind !== 'ended'),
  );

const hasTwoWriters = ({ watch }: World): boolean =>
  watch?.standing.some(({ kind }) => kind !== 'two-partitions') ?? false;

async function check(cluster: string, { mishap, fencing, waits }: Case) {
  const { runtime, wait, cause, accounts } = await practiceRun(cluster);
  const { address, holders, answers } = observe(runtime.world).addresses.findLast(({ isUp }) => isUp)!;
  const machine = holders[0]!;
  const request = answers[0]?.port ? `curl -fsS -m 1 http://${address}/` : `ping -c 1 -W 1 ${address}`;
  if (fencing === 'disabled')
    await cause({ machine, command: 'pcs property set stonith-enabled=false no-quorum-policy=ignore' });
  // A broken fence device would keep virsh from causing its fault.
  else if (!JSON.stringify(mishapsOf(machine)[mishap]).includes('virsh'))
    await cause({ kind: 'fence', machine, state: fencing });
  await wait(5);

  const began = runtime.world.now;
  const instants: World[] = [];
  const record = runtime.onLeave;
  runtime.onLeave = (world) => {
    record(world);
    instants.push(world);
  };
  await cause(mishapsOf(machine)[mishap]!);

  let own: Account[] = [];
  for (const seconds of waits) {
    await wait(seconds);
    own = accounts().filter(({ from }) => from >= began);
    const label = JSON.stringify([cluster, mishapsOf(machine)[mishap], fencing, runtime.world.now, own]);

    for (const { from, to } of own.flatMap(({ phases }) => phases).filter(({ name }) => name === 'recovery')) {
      const during = instants.filter(({ now }) => now >= from && now < (to ?? Number.POSITIVE_INFINITY));
      expect.soft(during.some(awaitsFencing), `recovery during a fencing: ${label}`).toBe(false);
    }
    if (runtime.world.machines[machine]?.power === 'crashed' && fencing !== 'disabled' && cluster !== 'sites')
      expect
        .soft(
          own.flatMap(({ phases }) => phases.map(({ name }) => name)),
          label,
        )
        .not.toContain('recovery');

    // A request takes time, in which the outage may begin or end. A server may answer from its cache without its disk.
    const answer = (await experiment(runtime.world, { machine: 'host', text: request }))!;
    const [before, after] = [runtime.world, answer.world].map((world) =>
      observe(world).addresses.find((each) => each.address === address),
    );
    const isDown = own.some(({ outages }) => outages?.some(({ to }) => to === null));
    if (before?.isUp === after?.isUp && before?.problem?.kind !== 'storage')
      expect.soft(isDown, `outage: ${label}`).toBe(answer.status !== 0);
  }
  return { worst: own.toSorted(compareAccounts)[0], isHarmful: instants.some(hasTwoWriters) };
}

/** The first two cases are one split, with and without fencing, so that there is always something to rank. */
async function checkAll(cluster: string, mishaps: readonly number[]): Promise<void> {
  const variation = fc.record({
    fencing: fc.constantFrom(...FENCING),
    waits: fc.tuple(fc.integer({ min: 1, max: 8 }), fc.integer({ min: 3, max: 12 }), fc.integer({ min: 20, max: 60 })),
  });
  const variations = await fc.sample(fc.noBias(variation), {
    seed: SEED + cluster.charCodeAt(1),
    numRuns: mishaps.length,
  });
  const cases: Case[] = [
    { mishap: 0, fencing: 'works', waits: [8, 30] },
    { mishap: 0, fencing: 'disabled', waits: [8, 30] },
    ...variations.map((each, at) => ({ ...each, mishap: mishaps[at]! })),
  ];

  const runs = [];
  for (const each of cases) runs.push(await check(cluster, each));

  const harmful = runs.filter(({ isHarmful }) => isHarmful);
  const harmless = runs.flatMap(({ isHarmful, worst }) => (!isHarmful && worst?.harms.length === 0 ? worst : []));
  expect(harmless).not.toEqual([]);
  expect(harmful).not.toEqual([]);
  for (const { worst } of harmful) {
    expect(worst && OUTCOME_TONES[worst.outcome]).toBe('danger');
    for (const other of harmless) expect(compareAccounts(worst!, other)).toBeLessThan(0);
  }
}

test('accounts of a few faults are true', () => checkAll('pair', [1, 3, 8]));

for (const cluster of CLUSTER_IDS)
  test(
    `accounts of every kind of fault are true in the ${cluster} cluster`,
    { ...RELEASE_ONLY, timeout: 600_000 },
    () => checkAll(cluster, [...mishapsOf('').keys()]),
  );
