import { entryOf } from '../kernel/records';
import { HEARTBEAT_MS } from '../machine/watchdog';
import { hasPacemaker } from '../pacemaker/peers';
import type { PendingEvent } from '../world/event';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { leaseWaitsOf } from './booth';
import type { Delay, UnnoticedView, Wait, WaitView } from './mechanism-view';
import { pacemakerWait } from './pacemaker-waits';
import { isOperation } from './steps';

/** Events that are pending only while something waits for them. Some are told apart by their `timer`. */
const DELAY_EVENTS: Readonly<Record<string, Delay>> = {
  'pacemaker.remote-silence': 'remote',
  'drbd.silence': 'drbd',
  'iscsi.timer ping': 'iscsi-ping',
  'iscsi.timer replacement': 'iscsi',
  'vrrp.master-down': 'vrrp',
  'nfs.grace': 'grace',
  'kdump.saved': 'kdump',
  'unit.restart': 'restart',
};

interface DelayPayload {
  readonly unit?: string;
  readonly node?: string;
  readonly timer?: string;
  readonly sid?: number;
}

function corosyncWait({ corosync }: Machine, { type, key, time }: PendingEvent): Wait | null {
  if (!corosync) return null;
  const { totem, settings, quorum } = corosync;
  if (key?.startsWith('corosync.token.lost')) return { kind: 'token', since: time - settings.totem.token };
  if (type === 'corosync.consensus' && totem.state === 'gather')
    return { kind: 'consensus', since: time - settings.totem.consensus };
  if (type === 'corosync.last-man') return { kind: 'last-man', since: time - settings.quorum.lastManStandingWindow };
  const since = totem.formedAt ?? time;
  // Without a device to wait for, the services synchronize in a few milliseconds.
  const awaitsDevice =
    quorum.device && totem.synchronizing && time - since >= (settings.quorum.device?.syncTimeout ?? 30_000);
  return type === 'corosync.synchronized' && awaitsDevice ? { kind: 'qdevice', since } : null;
}

function machineWait(
  { history }: World,
  { name, power, qdevice, iscsi, nfsd }: Machine,
  event: PendingEvent,
): Wait | null {
  if (event.type === 'qdevice.silent' && qdevice?.link.state === 'connected')
    return { kind: 'qnetd', since: qdevice.link.cutSince ?? event.time };
  if (event.type === 'watchdog.expired') {
    const crash = history.findLast((entry) => entry.kind === 'power.crash' && entry.machine === name);
    return { kind: 'watchdog', since: power === 'crashed' && crash ? crash.time : event.time - HEARTBEAT_MS };
  }
  const { unit, node, timer, sid } = (event.payload ?? {}) as DelayPayload;
  const kind = entryOf(DELAY_EVENTS, timer ? `${event.type} ${timer}` : event.type);
  // The grace period's event stays pending after its server has stopped.
  if (!kind || (kind === 'grace' && !nfsd)) return null;

  const session = kind === 'iscsi' ? iscsi?.sessions.find((each) => each.sid === sid) : undefined;
  if (session) return { kind, since: session.since };

  // An event doesn't record when it was scheduled, but its cause has a time.
  return { kind, subject: unit ?? node, since: history.findLast(({ id }) => id === event.cause)?.time ?? 0 };
}

/** The timers that a machine's daemons keep in their own state. */
function ownWaits({ name: machine, sbd, pacemaker, power }: Machine): WaitView[] {
  if (power === 'paused') return [];
  const waits = (pacemaker?.executor.running ?? []).flatMap(
    ({ operation: kind, resource: subject, startedAt: since, timeoutMs }): WaitView[] =>
      isOperation(kind) && since !== null ? [{ kind, machine, subject, since, until: since + timeoutMs }] : [],
  );
  if (sbd?.starvingSince === undefined) return waits;
  const since = sbd.starvingSince;
  return [{ kind: 'watchdog', machine, since, until: since + sbd.watchdogMs }, ...waits];
}

/** The running timers. A card shows its machine's first, so membership comes before resources. */
export function waitsOf(world: World, unnoticed: readonly UnnoticedView[]): WaitView[] {
  const queued = (read: (machine: Machine, event: PendingEvent) => Wait | null) =>
    world.queue.flatMap((event) => {
      const machine = entryOf(world.machines, event.machine ?? '');
      const wait = machine && read(machine, event);
      return wait ? { ...wait, machine: machine.name, until: event.time } : [];
    });
  return [
    ...queued(corosyncWait),
    ...Object.values(world.machines).flatMap(ownWaits),
    ...queued((machine, event) => (hasPacemaker(machine) ? pacemakerWait(world, machine, event, unnoticed) : null)),
    ...queued((machine, event) => machineWait(world, machine, event)),
    ...leaseWaitsOf(world),
  ];
}
