/**
 * Random faults on a randomly configured cluster whose fencing works. Nothing may be active twice, no synced file may be lost, and
 * after a repair everything must run again.
 */
import * as fc from 'fast-check';
import type { Fault } from '../../../src/faults/fault';
import type { Danger } from '../../../src/world/danger';
import type { World } from '../../../src/world/world';
import { DangerChecker, DurabilityChecker, durableWrite, recoveryViolations } from '../checkers';
import { clusterSetup } from '../cluster-setup';
import { type Configuration, configurations, isTwoNode, usesSbd } from '../configuration';
import { machineNames, play, powerUp, type Step, setUp, transcript } from '../driver';
import { checkSchedules } from '../schedules';

/** Building a cluster costs as much as several schedules. */
const SCHEDULES_PER_CLUSTER = 8;

function faults(configuration: Configuration): fc.Arbitrary<Fault> {
  const machines = machineNames(configuration.nodes);
  const machine = fc.constantFrom(...machines);
  const network = fc.constantFrom(undefined, 'internal');
  // A paused guest's watchdog is paused too, so sbd cannot protect against that.
  const pauses = usesSbd(configuration) ? [] : (['freeze', 'thaw'] as const);
  const impairment = fc.constantFrom({ cut: true }, { loss: 30 }, { delay: 50 }, { flap: { down: 5, up: 8 } });
  const ends = fc.shuffledSubarray(machines, { minLength: 2, maxLength: 2 });
  return fc.oneof(
    fc.record({
      kind: fc.constant('power'),
      machine,
      action: fc.constantFrom('on', 'off', 'reset', 'crash', 'shutdown', 'reboot', ...pauses),
    }),
    fc.record({ kind: fc.constant('cable'), machine, nic: fc.constantFrom('eth0', 'eth1'), plugged: fc.boolean() }),
    fc.record({
      kind: fc.constant('split'),
      network,
      island: fc.subarray(machines, { minLength: 1, maxLength: machines.length - 1 }),
    }),
    fc
      .record({ network, ends, oneWay: fc.boolean(), impairment })
      .map(
        ({ ends: [from = '', to], impairment, ...rest }): Fault => ({ kind: 'link', from, to, ...rest, ...impairment }),
      ),
    fc.record({
      kind: fc.constant('process'),
      machine,
      name: fc.constantFrom('corosync', 'pacemakerd', 'pacemaker-controld', 'pacemaker-based', 'pacemaker-fenced'),
      action: fc.constantFrom('kill', 'stop', 'continue'),
    }),
    fc.record({ kind: fc.constant('disk'), machine, action: fc.constantFrom('fill', 'slow', 'fast') }),
    fc.record({ kind: fc.constant('fence'), machine, state: fc.constantFrom('fails', 'hangs', 'works') }),
    fc.record({ kind: fc.constant('load'), machine, average: fc.constantFrom(0, 10) }),
    fc.constant({ kind: 'heal' }),
  );
}

function schedules(configuration: Configuration): fc.Arbitrary<Step[]> {
  const writeEverywhere = (number: number) =>
    machineNames(configuration.nodes).map((node) => durableWrite(node, `${node}_${number}`));
  const steps = fc.oneof(
    { weight: 6, arbitrary: faults(configuration).map((fault): Step[] => [{ fault }]) },
    { weight: 4, arbitrary: fc.constantFrom(1, 3, 5, 10, 30, 60).map((wait): Step[] => [{ wait }]) },
    { weight: 1, arbitrary: fc.nat(99).map(writeEverywhere) },
  );
  return fc.array(steps, { minLength: 1, maxLength: 8 }).map((groups) => groups.flat());
}

/** What the watchers report although a real cluster of this configuration would do the same. */
function isByDesign(configuration: Configuration, kind: Danger['kind']): boolean {
  if (kind === 'two-partitions') return isTwoNode(configuration);
  // fence_scsi cuts a node off from the disk and leaves it running. The durability and mount checks still apply.
  return kind === 'active-twice' && configuration.fencing === 'scsi';
}

/** What an administrator does if the cluster has not recovered by itself. */
function manualRepair({ fencing }: Configuration, machines: readonly string[]): Step[] {
  // fence_scsi leaves a fenced node running, and it needs a reboot to get rid of its stale mounts and lockspaces.
  const resets =
    fencing === 'scsi' ? machines.map((machine): Step => ({ fault: { kind: 'power', machine, action: 'reset' } })) : [];
  const cmd = 'pcs cluster start --all --wait=120; pcs resource cleanup; pcs stonith cleanup';
  return [...resets, ...powerUp(machines, 60), { node: 'node1', cmd }, { wait: 120 }];
}

/** Plays a schedule on a cluster of this configuration, repairs it, and lists the violations followed by a transcript. */
export async function fencingViolations(
  configuration: Configuration,
  start: World,
  schedule: readonly Step[],
): Promise<string[]> {
  const { world, commands, machines, resources } = clusterSetup(configuration);
  const dangers = new DangerChecker((kind) => isByDesign(configuration, kind));
  const durability = new DurabilityChecker();
  const played: Step[] = [];
  const run = (from: World, steps: readonly Step[]) =>
    play(from, steps, (step, ...result) => {
      played.push(step);
      dangers.observe(step, ...result);
      durability.observe(step, ...result);
    });
  let simulation = await run(start, [...schedule, ...powerUp(machines, 120)]);
  let unrecovered = await recoveryViolations(simulation, machines, resources);
  if (unrecovered.length > 0) {
    simulation = await run(simulation.world, manualRepair(configuration, machines));
    unrecovered = await recoveryViolations(simulation, machines, resources);
  }
  const rest = unrecovered.length > 0 ? unrecovered : await durability.violations(simulation, machines);
  const violations = [...dangers.violations, ...rest];
  return violations.length > 0 ? [...violations, transcript(world, [...commands, ...played])] : [];
}

export async function configurationOf(seed: number): Promise<Configuration> {
  const [configuration] = await fc.sample(fc.noBias(configurations), { seed, numRuns: 1 });
  return configuration as Configuration;
}

export async function searchFencing(seed: number): Promise<void> {
  const configuration = await configurationOf(seed);
  try {
    const { world, commands } = clusterSetup(configuration);
    const start = await setUp(world, commands);
    const violationsOf = (schedule: Step[]) => fencingViolations(configuration, start, schedule);
    await checkSchedules(schedules(configuration), violationsOf, seed, SCHEDULES_PER_CLUSTER);
  } catch (cause) {
    throw new Error(JSON.stringify(configuration), { cause });
  }
}
