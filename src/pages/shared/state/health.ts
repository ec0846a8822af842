import type { PublicView, ResourceView } from '../../../engine/views/view';
import { entryOf } from '../../../kernel/records';
import type { Danger } from '../../../world/danger';
import { groupByPartition, type Partition } from './cluster';

/** A safety violation, as the page names it. */
export interface Violation extends Pick<Danger, 'what' | 'machines'> {
  readonly kind: Danger['kind'] | 'diverged';
  /** Parts that can't hear each other act independently. An administrator's own second start or mount is not that. */
  readonly isSplitBrain: boolean;
}

/** What harms data comes before what only threatens it. */
const ORDER: readonly Violation['kind'][] = [
  'diverged',
  'mounted-twice',
  'active-twice',
  'ticket-twice',
  'two-partitions',
];

/** The current safety violations, worst first. */
export function violationsOf(view: PublicView): Violation[] {
  const ringOf = (name: string) => entryOf(view.machines, name)?.cluster?.members.join();
  const dangers = view.dangers.map(({ kind, what, machines }): Violation => {
    const rings = new Set(machines.map(ringOf).filter(Boolean));
    return {
      kind,
      what,
      machines,
      isSplitBrain: kind === 'two-partitions' || kind === 'ticket-twice' || rings.size > 1,
    };
  });
  const copies = Object.values(view.machines).flatMap(({ name: machine, drbd = [] }) =>
    drbd.flatMap(({ name, hasDiverged }) => (hasDiverged ? { name, machine } : [])),
  );
  const diverged = [...new Set(copies.map(({ name }) => name))].map((what): Violation => {
    const machines = copies.flatMap(({ name, machine }) => (name === what ? machine : []));
    return { kind: 'diverged', what, machines, isSplitBrain: true };
  });
  return [...diverged, ...dangers].sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}

/** Whether a partition is one side of a split brain. DRBD can have one of its own inside an intact cluster. */
export function isInSplitBrain(view: PublicView, { members }: Partition): boolean {
  return violationsOf(view).some(
    ({ kind, isSplitBrain, machines }) =>
      isSplitBrain && kind !== 'diverged' && members.some(({ name }) => machines.includes(name)),
  );
}

/** Whether a resource, or a member of it, is active on several nodes although it may run on only one. */
export function isActiveTwice(view: PublicView, { id, parts, places }: ResourceView): boolean {
  const names = [id, ...parts].map((name) => name.replace(/@.*/, ''));
  return view.dangers.some(
    ({ kind, what, machines }) =>
      kind === 'active-twice' && names.includes(what) && places.some(({ machine }) => machines.includes(machine)),
  );
}

/** The clusters in which no partition has quorum. */
export function sitesWithoutQuorum(view: PublicView): string[] {
  const beliefs = groupByPartition(view).partitions.map(({ belief }) => belief);
  const sites = new Set(beliefs.map(({ site }) => site));
  return [...sites].filter((site) => !beliefs.some((belief) => belief.site === site && belief.quorate));
}
