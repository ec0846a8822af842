import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { divergedFrom } from '../facts/drbd';
import type { Violation } from './state';

/** What harms data comes before what only threatens it. */
const ORDER = ['diverged', 'mounted-twice', 'active-twice', 'ticket-twice', 'two-partitions'];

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
    const machines = all.flatMap(({ name, drbd }) => (divergedFrom(world, entryOf(drbd, what)).length > 0 ? name : []));
    if (machines.length > 0) violations.push({ kind: 'diverged', what, machines, isSplitBrain: true });
  }
  return violations.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}
