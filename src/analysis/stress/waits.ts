/** Reads from a world what its cluster is waiting for before it can react further. */
import { entryOf } from '../../kernel/records';
import type { PendingEvent } from '../../world/event';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

export type WaitKind = 'membership' | 'quorum' | 'fencing' | 'controller' | 'operation' | 'startup' | 'drbd' | 'vrrp';

export interface Wait {
  readonly kind: WaitKind;
  readonly machine: string;
  /** What is awaited. A retry has the same subject. */
  readonly subject: string;
  /** Unique among the present waits. It stays the same when a timer is postponed. */
  readonly id: string;
  /** Null if no timer ends it. */
  readonly due: Millis | null;
}

/** The timers that a setting can prolong, and that an idle cluster doesn't have. */
const TIMERS: Readonly<Record<string, WaitKind>> = {
  'attrd.write': 'controller',
  'corosync.consensus': 'membership',
  'corosync.device-silent': 'quorum',
  'corosync.last-man': 'quorum',
  'corosync.synchronized': 'membership',
  'corosync.token': 'membership',
  'drbd.silence': 'drbd',
  'fencer.agent': 'fencing',
  'fencer.begin': 'fencing',
  'fencer.timeout': 'fencing',
  'pacemaker.dc-timeout': 'controller',
  'pacemaker.remote-silence': 'membership',
  'pacemaker.scheduler': 'controller',
  'qdevice.silent': 'quorum',
  'qnetd.decide': 'quorum',
  'qnetd.silent': 'quorum',
  'vrrp.master-down': 'vrrp',
};

const CLUSTER_UNITS = ['corosync.service', 'pacemaker.service', 'keepalived.service'];

function timerWait({ type, machine, key, sequence, time, payload }: PendingEvent): Wait | null {
  const kind = entryOf(TIMERS, type);
  if (!kind || machine === null) return null;
  const { stage, of, instance = '' } = payload as { stage?: string; of?: string; instance?: string };
  // A token's warning and a fencing request's other deadlines hold nothing up.
  if (stage === 'warning' || (type === 'fencer.timeout' && of !== 'watchdog')) return null;
  return { kind, machine, subject: `${machine} ${type} ${instance}`, id: key ?? String(sequence), due: time };
}

export function waitsIn({ queue, machines }: World): Wait[] {
  const waits = queue.map(timerWait).filter((wait) => wait !== null);
  for (const { name, jobs, pacemaker } of Object.values(machines)) {
    const add = (kind: WaitKind, subject: string, id: number) =>
      waits.push({ kind, machine: name, subject: `${name} ${subject}`, id: `${name} ${kind} ${id}`, due: null });
    const { running = [], delayed = [] } = pacemaker?.executor ?? {};
    for (const { intervalMs, operationKey, callId } of [...running, ...delayed])
      if (intervalMs === 0) add('operation', operationKey, callId);
    for (const { type, unit, id } of jobs)
      if (type === 'start' && CLUSTER_UNITS.includes(unit)) add('startup', unit, id);
  }
  return waits.filter(({ machine }) => entryOf(machines, machine)?.power === 'running');
}
