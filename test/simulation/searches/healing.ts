/** Random faults and commands on a cluster without fencing. After a repair all nodes and resources must be back. */
import * as fc from 'fast-check';
import type { Fault } from '../../../src/faults/fault';
import type { World } from '../../../src/world/world';
import { ExclusionChecker, recoveryViolations } from '../checkers';
import { type Command, machineNames, nodeName, play, powerUp, type Step, setUp, transcript } from '../driver';
import { checkSchedules } from '../schedules';

const SCHEDULES_PER_ROUND = 2;
const EXCLUSIVE = ['e1', 'e2', 'e3', 'g1', 'g2'];

const onFirst = (cmd: string): Command => ({ node: 'node1', cmd });

function commandsFor(count: number): fc.Arbitrary<string> {
  const node = fc.constantFrom(...machineNames(count).map(nodeName));
  const resource = fc.constantFrom('e1', 'e2', 'e3', 'g', 'c-clone', 'm-clone');
  return fc.oneof(
    fc.constantFrom(
      'killall -9 corosync',
      'killall -9 pacemakerd',
      'killall -9 pacemaker-controld',
      'killall -9 pacemaker-based',
      'killall -9 pacemaker-execd',
      'killall -9 pacemaker-attrd',
      'systemctl restart corosync',
      'systemctl restart pacemaker',
      'systemctl stop pacemaker',
      'pcs cluster stop --force',
      'pcs cluster stop --all',
      'pcs cluster start --all --wait=60',
      'pcs cluster start',
      'pcs quorum unblock --force',
      'pcs resource refresh',
      'pcs resource cleanup',
      'pcs property set maintenance-mode=true',
      'pcs property set maintenance-mode=false',
      'pcs property set no-quorum-policy=ignore',
    ),
    node.map((name) => `pcs node standby ${name}`),
    node.map((name) => `pcs node unstandby ${name}`),
    node.map((name) => `pcs node maintenance ${name}`),
    resource.map((id) => `pcs resource disable ${id}`),
    resource.map((id) => `pcs resource enable ${id}`),
    resource.map((id) => `pcs resource clear ${id}`),
    fc.tuple(fc.constantFrom('e1', 'e2', 'e3', 'g'), node).map(([id, name]) => `pcs resource move ${id} ${name}`),
    resource.map((id) => `crm_resource --fail -r ${id} -N ${nodeName('node1')}`),
  );
}

function stepsFor(count: number): fc.Arbitrary<Step> {
  const machines = machineNames(count);
  const machine = fc.constantFrom(...machines);
  const pair = fc.shuffledSubarray(machines, { minLength: 2, maxLength: 2 });
  const power = fc.constantFrom('on', 'off', 'reset', 'crash', 'shutdown', 'reboot');
  const island = fc.subarray(machines, { minLength: 1, maxLength: count - 1 });
  const fault: fc.Arbitrary<Fault> = fc.oneof(
    fc.record({ kind: fc.constant('split' as const), network: fc.constant('internal'), island }),
    pair.map(([from = '', to = '']) => ({
      kind: 'link' as const,
      network: 'internal',
      from,
      to,
      cut: true,
    })),
    fc.record({ kind: fc.constant('cable' as const), machine, nic: fc.constant('eth1'), plugged: fc.boolean() }),
    fc.record({ kind: fc.constant('power' as const), machine, action: power }),
    fc.constant({ kind: 'heal' as const }),
  );
  return fc.oneof(
    { weight: 4, arbitrary: fault.map((each) => ({ fault: each })) },
    { weight: 2, arbitrary: fc.record({ node: machine, cmd: commandsFor(count), limit: fc.constant(600) }) },
    { weight: 4, arbitrary: fc.constantFrom(1, 3, 5, 10, 20, 30, 60).map((wait) => ({ wait })) },
  );
}

function setupFor(count: number): Command[] {
  const names = machineNames(count).map(nodeName).join(' ');
  return [
    `pcs host auth -u hacluster -p centos ${names}`,
    `pcs cluster setup demo ${names} --enable --start --wait=120`,
    'pcs property set stonith-enabled=false',
    ...['e1', 'e2', 'e3'].map((name) => `pcs resource create ${name} ocf:pacemaker:Dummy`),
    'pcs resource create g1 ocf:pacemaker:Dummy --group g',
    'pcs resource create g2 ocf:heartbeat:Dummy --group g',
    'pcs resource create c ocf:pacemaker:Dummy clone',
    'pcs resource create m ocf:pacemaker:Stateful promotable',
    'sleep 30',
  ].map(onFirst);
}

/** What an administrator does to get everything back. */
function repair(machines: readonly string[]): Step[] {
  return [
    ...powerUp(machines, 180),
    onFirst('pcs cluster start --all --wait=300'),
    { wait: 60 },
    onFirst('pcs property set maintenance-mode=false'),
    ...machines.map(nodeName).map((name) => onFirst(`pcs node unstandby ${name}; pcs node unmaintenance ${name}`)),
    onFirst('pcs resource enable e1 e2 e3 g c-clone m-clone'),
    onFirst('pcs resource cleanup'),
    { wait: 240 },
  ];
}

const clusters = new Map<number, Promise<World>>();

/** Plays a schedule on a cluster of `count` nodes, repairs it, and lists the violations. */
export async function healingViolations(count: number, schedule: readonly Step[]): Promise<string[]> {
  const cluster = clusters.get(count) ?? setUp('ready', setupFor(count));
  clusters.set(count, cluster);
  const machines = machineNames(count);
  const steps = [...schedule, ...repair(machines)];
  const exclusion = new ExclusionChecker(EXCLUSIVE);
  const simulation = await play(await cluster, steps, exclusion.observe);
  const violations = [...exclusion.violations, ...(await recoveryViolations(simulation, machines, EXCLUSIVE))];
  return violations.length > 0 ? [...violations, transcript('ready', [...setupFor(count), ...steps])] : [];
}

export function searchHealing(seed: number): Promise<void> {
  const count = seed % 2 === 0 ? 4 : 3;
  const schedules = fc.array(stepsFor(count), { minLength: 1, maxLength: 8 });
  return checkSchedules(schedules, (schedule) => healingViolations(count, schedule), seed, SCHEDULES_PER_ROUND);
}
