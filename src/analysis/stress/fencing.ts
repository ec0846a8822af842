/** Who was fenced in a fork, and what went wrong with fencing. */

import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { StressSymptom } from './finding';
import type { Observer } from './observer';
import type { StressFault } from './scenarios';
import { machinesOf } from './topology';

/** A device's `on` undoes fencing. */
const isFencing = (action: unknown) => action !== 'on';

/** The machines whose nodes the cluster reports as fenced, before the history entry `until`. */
export function fencedMachines({ entries, baseline }: Observer, until = Number.POSITIVE_INFINITY): string[] {
  const reports = entries.filter(
    ({ kind, facts }) => kind === 'pacemaker.fenced' && facts.ok && isFencing(facts.action),
  );
  return baseline.topology.nodes
    .filter(({ name }) => reports.some(({ id, facts }) => id < until && facts.node === name))
    .map(({ machine }) => machine);
}

/** The nodes that run and have quorum. */
export const quorateNodes = (world: World, { baseline: { topology } }: Observer): Machine[] =>
  machinesOf(topology, world).filter((it) => it.power === 'running' && it.pacemaker && it.corosync?.quorum.quorate);

/** Nodes that a quorate partition has lost and not fenced. Without quorum, nobody is expected to fence. */
export function unfencedMachines(world: World, observer: Observer): string[] {
  const { topology, world: before } = observer.baseline;
  const fenced = fencedMachines(observer);
  const survivors = quorateNodes(world, observer);
  const clusterOf = (name: string) => topology.nodes.find(({ machine }) => machine === name)?.cluster;
  return topology.nodes
    .filter(({ machine, cluster, isRemote }) => {
      const isGone = entryOf(world.machines, machine)?.power !== 'running' || observer.isolated.has(machine);
      const id = entryOf(before.machines, machine)?.corosync?.nodeId ?? 0;
      const hasLost = ({ name, corosync }: Machine) =>
        clusterOf(name) === cluster && (isRemote ? isGone : !corosync?.quorum.members.includes(id));
      return !fenced.includes(machine) && !observer.departed.has(machine) && survivors.some(hasLost);
    })
    .map(({ machine }) => machine);
}

const CUT_POWER = ['power-off', 'unsent-write', 'quorum-device', 'storage-server', 'reboot'];

/** Power cuts that no fault of the scenario explains. */
function powerCuts({ entries, resets }: Observer, faults: readonly StressFault[]) {
  const injected = ({ cause }: { cause: number | null }, at: number) =>
    cause === null && !entries.slice(0, at).some(({ kind }) => kind === 'pacemaker.fencing');
  const switchedOff = faults.flatMap((fault) =>
    'machine' in fault && CUT_POWER.includes(fault.kind) ? fault.machine : [],
  );
  return entries.filter(
    (entry, at) =>
      entry.kind === 'power.off' &&
      !resets.has(entry.id) &&
      !switchedOff.includes(entry.machine ?? '') &&
      !injected(entry, at),
  );
}

/** Agents whose failure must fence the node, because it may still hold locks or write to a shared disk. */
const GUARDS_DATA = ['controld', 'lvmlockd', 'clvm', 'LVM-activate', 'LVM', 'Filesystem', 'drbd', 'iscsi'];

/** The machines that a fault gives the cluster reason to fence. Null if that may be any. */
function suspectsOf(fault: StressFault, { baseline: { topology }, entries }: Observer): string[] | null {
  switch (fault.kind) {
    case 'power-off':
    case 'freeze':
    case 'panic':
    case 'corosync':
    case 'isolate':
    case 'storage-path':
      return [fault.machine];
    case 'uplink':
      return entries.some(({ kind }) => kind === 'token.lost') ? null : [fault.machine];
    case 'kill':
      return topology.primitives.some(({ id, type }) => id === fault.resource && GUARDS_DATA.includes(type))
        ? null
        : [];
    case 'move':
    case 'slow-start':
    case 'standby':
    case 'reboot':
    case 'quorum-device':
      return [];
    default:
      return null;
  }
}

/** Nodes that were fenced, or that their watchdog reset, without a fault of their own. */
export function healthyFenced(observer: Observer, faults: readonly StressFault[]): string[] {
  const suspects = faults.map((fault) => suspectsOf(fault, observer));
  if (faults.length > 1 || suspects.includes(null)) return [];
  const { world, topology } = observer.baseline;
  const isReset = (name: string) =>
    entryOf(world.machines, name)?.sbd &&
    powerCuts(observer, faults).some(({ machine, facts }) => machine === name && facts.how === 'reset');
  const fenced = fencedMachines(observer);
  return topology.nodes
    .map(({ machine }) => machine)
    .filter((machine) => (fenced.includes(machine) || isReset(machine)) && !suspects.flat().includes(machine));
}

export function fencingSymptoms(world: World, observer: Observer, faults: readonly StressFault[]): StressSymptom[] {
  const { entries, baseline } = observer;
  const machineOf = (node: unknown) => baseline.topology.nodes.find(({ name }) => name === node)?.machine;
  const requests = entries.filter(({ kind, facts }) => kind === 'pacemaker.fencing' && isFencing(facts.action));
  const cuts = powerCuts(observer, faults);
  const symptoms: StressSymptom[] = unfencedMachines(world, observer).map((machine) => ({
    kind: 'not-fenced',
    machine,
  }));
  for (const { id, machine } of cuts) {
    const targets = requests
      .filter((request) => request.id < id)
      .map(({ facts }) => machineOf(facts.node) ?? String(facts.node));
    const target = targets.at(-1);
    // With SBD, a node that has lost its cluster or its disk resets itself.
    if (machine === null || entryOf(baseline.world.machines, machine)?.sbd) continue;
    if (target && !targets.includes(machine)) symptoms.push({ kind: 'wrong-machine-fenced', target, machine });
  }
  const wasShot = (machine: string) =>
    cuts.some((cut) => cut.machine === machine) && requests.some(({ facts }) => machineOf(facts.node) === machine);
  const hasBooted = entries.some(
    ({ kind, id }) => kind === 'power.booted' && requests.some((request) => request.id > id),
  );
  for (const fault of faults) {
    if (fault.kind === 'split' && hasBooted && fault.sides.every((side) => side.some(wasShot)))
      symptoms.push({ kind: 'fence-loop', machines: fault.sides.flat().sort() });
  }
  return symptoms;
}
