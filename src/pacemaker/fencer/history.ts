/** The fencing history. Each node keeps a copy, and the copies are merged when the membership changes. */
import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { FencingRecord } from '../../world/fencing';
import type { World } from '../../world/world';
import { type PacemakerMachine, partition } from '../peers';

declare module '../../kernel/events' {
  interface EventMap {
    /** The fencer notifies the local controller of a fencing result. */
    'fencer.notice': { machine: string; record: FencingRecord };
  }
}

/** The maximum number of entries in the fencing history. */
const HISTORY_MAX = 500;

export const leaderOf = (record: FencingRecord): string => record.leader ?? record.origin;

/** Adds a record to the fencing history, or updates the entry with the same id. */
export function storeRecord(machine: PacemakerMachine, record: FencingRecord): void {
  const { fencing } = machine.pacemaker;
  const at = plain(fencing).findIndex((each) => each.id === record.id);
  if (at >= 0) fencing[at] = { ...record };
  else fencing.push({ ...record });
  const ended = plain(fencing).filter((each) => each.state !== 'pending');
  const [oldest] = fencing.length > HISTORY_MAX ? ended : [];
  if (oldest) machine.pacemaker.fencing = fencing.filter((each) => each.id !== oldest.id);
}

export function notifyController(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  schedule(world, 1, 'fencer.notice', { machine: machine.name, record }, { machine: machine.name });
}

/**
 * Merges the fencing histories of a partition. A pending operation is marked as failed if the fencer that coordinated
 * it has restarted and no longer knows it.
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

/** Clears the fencing history of one target, or of all targets (null), on every member. Pending operations are kept. */
export function forgetHistory(world: World, machineName: string, target: string | null): void {
  for (const { pacemaker } of partition(world, machineName))
    pacemaker.fencing = pacemaker.fencing.filter(
      (record) => record.state === 'pending' || (target !== null && record.target !== target),
    );
}
