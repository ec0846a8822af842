/** The fencing history. Each node keeps a copy, and the copies are merged shortly after a node joins. */

import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { FencingRecord, FencingRequest } from '../../world/fencing';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { type PacemakerMachine, partition, peerNamed } from '../peers';
import { broadcast } from './messages';
import { currentAction } from './plan';

declare module '../../kernel/events' {
  interface EventMap {
    /** The fencer notifies the local controller of a fencing result. */
    'fencer.notice': { machine: string; record: FencingRecord };
    /** The controller asks the fencers to merge their histories. */
    'fencer.history': { machine: string };
  }
}

/** The maximum number of entries in the fencing history. */
const HISTORY_MAX = 500;
/** The time in ms from a join until the histories are merged. */
const SYNC_DELAY = 5000;

const PRESUMED_FAILED = {
  state: 'failed',
  execution: 'Cannot execute now',
  exitReason: 'Initiated by earlier fencer process and presumed failed',
} as const;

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

/** The history as tools show it. The coordinator of a reboot that was split into `off` and `on` shows its phase. */
export function shownHistory({ pacemaker }: PacemakerMachine): FencingRecord[] {
  const split = pacemaker.fencer?.requests.filter((request) => currentAction(request) !== request.action) ?? [];
  return pacemaker.fencing.map((record) => {
    const request = split.find((each) => isOf(each, record.id));
    if (!request || record.state !== 'pending') return record;
    return { ...record, action: request.id === record.id ? currentAction(request) : 'off' };
  });
}

const isOf = (request: FencingRequest, id: string): boolean => request.id === id || request.followers.includes(id);

export function notifyController(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  schedule(world, 1, 'fencer.notice', { machine: machine.name, record }, { machine: machine.name });
}

export function scheduleHistorySync(world: World, { name }: PacemakerMachine): void {
  if (partition(world, name).every(({ pacemaker }) => pacemaker.fencing.length === 0)) return;
  schedule(world, SYNC_DELAY, 'fencer.history', { machine: name }, { machine: name, key: `fencer.history:${name}` });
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
    if (record.state !== 'pending' || !leader || isCoordinated(world, leader, record.id)) return record;
    const text = `Failing pending operation ${record.id.slice(0, 8)} originated by us but known only from peer history`;
    logMessage(world, leader, 'fenced', 'warning', text);
    const failed = { ...record, ...PRESUMED_FAILED, completedAt: world.epoch + world.now };
    broadcast(world, leader, { kind: 'ended', record: failed, merged: false });
    return failed;
  });
  for (const member of members) {
    const present = plain(member.pacemaker.fencing);
    if (present.length === records.length && records.every((record) => present.includes(record))) continue;
    member.pacemaker.fencing = records.map((record) => ({ ...record }));
  }
}

/** Whether a fencer of the machine's partition is working on the operation, or on one that it was merged with. */
export function isCoordinated(world: World, machine: PacemakerMachine, id: string): boolean {
  return partition(world, machine.name).some(({ pacemaker }) =>
    pacemaker.fencer?.requests.some((request) => isOf(request, id)),
  );
}

/** Fails the pending operations that `next` repeats and whose origin has left. They get no time of completion. */
export function failSuperseded(world: World, machine: PacemakerMachine, next: FencingRecord): void {
  for (const record of plain(machine.pacemaker.fencing)) {
    const { id, action, client, origin, state, target } = record;
    if (state !== 'pending' || id === next.id || target !== next.target || action !== next.action) continue;
    if (peerNamed(world, machine.name, leaderOf(record))) continue;
    const what = `action '${action}' targeting ${target} originating from client ${client}@${origin}`;
    logMessage(world, machine, 'fenced', 'notice', `Failing ${what}: Originator is dead`);
    storeRecord(machine, { ...record, state: 'failed' });
  }
}

/** Clears the fencing history of one target, or of all targets (null), on every member. Pending operations are kept. */
export function forgetHistory(world: World, machineName: string, target: string | null): void {
  for (const { pacemaker } of partition(world, machineName))
    pacemaker.fencing = pacemaker.fencing.filter(
      (record) => record.state === 'pending' || (target !== null && record.target !== target),
    );
}
