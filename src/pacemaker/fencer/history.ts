/** The history of fencings: each node keeps it, and nodes that meet tell each other what they know. */
import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { FencingRecord } from '../../world/fencing';
import type { World } from '../../world/world';
import { type PacemakerMachine, partition } from '../peers';

declare module '../../kernel/events' {
  interface EventMap {
    /** A node's controller hears how a fencing ended. */
    'fencer.notice': { machine: string; record: FencingRecord };
  }
}

/** So many fencings are remembered. */
const KEPT = 500;

export const leaderOf = (record: FencingRecord): string => record.leader ?? record.origin;

/** Takes a record in, or what is new of it. */
export function noteRecord(machine: PacemakerMachine, record: FencingRecord): void {
  const { fencing } = machine.pacemaker;
  const at = plain(fencing).findIndex((each) => each.id === record.id);
  if (at >= 0) fencing[at] = { ...record };
  else fencing.push({ ...record });
  const ended = plain(fencing).filter((each) => each.state !== 'pending');
  const [oldest] = fencing.length > KEPT ? ended : [];
  if (oldest) machine.pacemaker.fencing = fencing.filter((each) => each.id !== oldest.id);
}

export function tellController(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  schedule(world, 1, 'fencer.notice', { machine: machine.name, record }, { machine: machine.name });
}

/**
 * Fencers of a partition tell each other their histories. What somebody else led and no longer knows, since that daemon restarted,
 * has failed.
 */
export function shareHistory(world: World, machineName: string): void {
  const members = partition(world, machineName);
  const known = new Map<string, FencingRecord>();
  for (const { pacemaker } of members)
    for (const record of plain(pacemaker.fencing)) {
      const before = known.get(record.id);
      if (!before || before.state === 'pending') known.set(record.id, record);
    }
  if (known.size === 0) return;
  const records = [...known.values()].map((record) => {
    const leader = members.find((each) => each.pacemaker.nodeName === leaderOf(record));
    const leads = leader?.pacemaker.fencer?.requests.some((request) => isOf(request, record.id)) === true;
    if (record.state !== 'pending' || !leader || leads) return record;
    return { ...record, state: 'failed' as const, completedAt: world.epoch + world.now };
  });
  for (const member of members) {
    const present = plain(member.pacemaker.fencing);
    if (present.length === records.length && records.every((record) => present.includes(record))) continue;
    member.pacemaker.fencing = records.map((record) => ({ ...record }));
  }
}

const isOf = (request: { id: string; followers: string[] }, id: string): boolean =>
  request.id === id || request.followers.includes(id);

/** Every member forgets what was done to a node, or to all of them (null). What is pending stays. */
export function forgetHistory(world: World, machineName: string, target: string | null): void {
  for (const { pacemaker } of partition(world, machineName))
    pacemaker.fencing = pacemaker.fencing.filter(
      (record) => record.state === 'pending' || (target !== null && record.target !== target),
    );
}
