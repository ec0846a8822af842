/** Who was fenced in a fork, and what went wrong with fencing. */
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Symptom } from './finding';
import type { Observer } from './observer';
import type { StressFault } from './scenarios';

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
export function quorateNodes(world: World, { baseline }: Observer): Machine[] {
  return baseline.topology.nodes
    .map(({ machine }) => world.machines[machine] as Machine)
    .filter(({ power, pacemaker, corosync }) => power === 'running' && pacemaker && corosync?.quorum.quorate);
}

/** Nodes that a quorate partition has lost and not fenced. Without quorum, nobody is expected to fence. */
export function unfencedMachines(world: World, observer: Observer): string[] {
  const { topology, world: before } = observer.baseline;
  const fenced = fencedMachines(observer);
  const survivors = quorateNodes(world, observer);
  const clusterOf = (name: string) => topology.nodes.find(({ machine }) => machine === name)?.cluster;
  return topology.nodes
    .filter(({ machine, cluster, isRemote }) => {
      const isGone = world.machines[machine]?.power !== 'running' || observer.isolated.has(machine);
      const id = before.machines[machine]?.corosync?.nodeId ?? 0;
      const hasLost = ({ name, corosync }: Machine) =>
        clusterOf(name) === cluster && (isRemote ? isGone : !corosync?.quorum.members.includes(id));
      return !fenced.includes(machine) && survivors.some(hasLost);
    })
    .map(({ machine }) => machine);
}

/** Power cuts that no fault of the scenario explains. */
function powerCuts({ entries }: Observer, faults: readonly StressFault[]) {
  const injected = ({ cause }: { cause: number | null }, at: number) =>
    cause === null && !entries.slice(0, at).some(({ kind }) => kind === 'pacemaker.fencing');
  const switchedOff = faults.flatMap((fault) =>
    fault.kind === 'power-off' || fault.kind === 'quorum-device' || fault.kind === 'storage-server'
      ? fault.machine
      : [],
  );
  return entries.filter(
    (entry, at) => entry.kind === 'power.off' && !switchedOff.includes(entry.machine ?? '') && !injected(entry, at),
  );
}

export function fencingSymptoms(world: World, observer: Observer, faults: readonly StressFault[]): Symptom[] {
  const { entries, baseline } = observer;
  const machineOf = (node: unknown) => baseline.topology.nodes.find(({ name }) => name === node)?.machine;
  const requests = entries.filter(({ kind, facts }) => kind === 'pacemaker.fencing' && isFencing(facts.action));
  const cuts = powerCuts(observer, faults);
  const symptoms: Symptom[] = unfencedMachines(world, observer).map((machine) => ({ kind: 'not-fenced', machine }));
  for (const { id, machine } of cuts) {
    const targets = requests
      .filter((request) => request.id < id)
      .map(({ facts }) => machineOf(facts.node) ?? String(facts.node));
    const target = targets.at(-1);
    // With SBD, a node that has lost its cluster or its disk resets itself.
    if (machine === null || target === undefined || targets.includes(machine) || baseline.world.machines[machine]?.sbd)
      continue;
    symptoms.push({ kind: 'wrong-machine-fenced', target, machine });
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
