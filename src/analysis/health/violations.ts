import { entryOf } from '../../kernel/records';
import { compareGenerations } from '../../storage/drbd/metadata';
import type { DrbdResource } from '../../world/drbd';
import type { World } from '../../world/world';
import type { Violation } from './state';

/** What harms data comes before what only threatens it. */
const ORDER = ['diverged', 'mounted-twice', 'active-twice', 'ticket-twice', 'two-partitions'];

/** Whether a DRBD volume and a disconnected copy of it have both been written to. */
export function hasDiverged(world: World, name: string, volume: DrbdResource | undefined): boolean {
  const peers = [volume, ...(volume?.others ?? [])].map((each) => each?.peer?.machine);
  return Object.values(world.machines).some((other) => {
    const copy = entryOf(other.drbd, name);
    if (!copy?.disk || !volume?.disk || copy === volume || peers.includes(other.name)) return false;
    return compareGenerations(volume.disk.meta, copy.disk.meta) === 'split';
  });
}

/** The current safety violations, worst first. */
export function violationsOf(world: World): Violation[] {
  const all = Object.values(world.machines);
  const violations = (world.watch?.standing ?? []).map(({ kind, what, machines }): Violation => {
    const running = all.filter(({ name, power }) => machines.includes(name) && power === 'running');
    const rings = new Set(running.flatMap(({ corosync }) => corosync?.totem.members.join() ?? []));
    const isSplitBrain = kind === 'two-partitions' || kind === 'ticket-twice' || rings.size > 1;
    return { kind, what, machines, isSplitBrain };
  });
  for (const what of new Set(all.flatMap(({ drbd = {} }) => Object.keys(drbd)))) {
    const machines = all.flatMap(({ name, drbd }) => (hasDiverged(world, what, entryOf(drbd, what)) ? name : []));
    if (machines.length > 0) violations.push({ kind: 'diverged', what, machines, isSplitBrain: true });
  }
  return violations.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}
