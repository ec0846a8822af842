import { entryOf } from '../../kernel/records';
import { HEARTBEAT_MS } from '../../machine/watchdog';
import type { PendingEvent } from '../../world/event';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { WaitView } from './mechanism-view';
import { isOperation } from './steps';

type Wait = Omit<WaitView, 'machine' | 'until'>;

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

/** A monitor matters once its resource has been killed, which the cluster can learn in no other way. */
function monitorWait(world: World, { name, pacemaker }: Machine, { payload, time }: PendingEvent): Wait | null {
  const monitor = entryOf(pacemaker?.executor.recurring, (payload as { key: string }).key);
  if (!monitor) return null;
  const since = time - monitor.intervalMs;
  const found = world.history.findLast(
    ({ kind, machine, facts, time: at }) =>
      at < since || (kind === 'fault.process' && machine === name && facts.what === monitor.resource),
  );
  const isKilled = found && found.time >= since && found.facts.signal === 'KILL';
  return isKilled ? { kind: 'monitor', subject: monitor.resource, since } : null;
}

function waitFor(world: World, machine: Machine, event: PendingEvent): Wait | null {
  const { pacemaker, name } = machine;
  switch (event.type) {
    case 'pacemaker.recurring':
      return monitorWait(world, machine, event);
    case 'pacemaker.dc-timeout':
      return pacemaker?.controller.dc === null ? { kind: 'election', since: pacemaker.startedAt } : null;
    case 'watchdog.expired': {
      const crash = world.history.findLast((entry) => entry.kind === 'power.crash' && entry.machine === name);
      return { kind: 'watchdog', since: machine.power === 'crashed' && crash ? crash.time : event.time - HEARTBEAT_MS };
    }
    default:
      return corosyncWait(machine, event);
  }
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

/** The running timers of corosync, the watchdogs and the executors. */
export function waitsOf(world: World): WaitView[] {
  const queued = world.queue.flatMap((event) => {
    const machine = entryOf(world.machines, event.machine ?? '');
    const wait = machine && waitFor(world, machine, event);
    return wait ? { ...wait, machine: machine.name, until: event.time } : [];
  });
  return [...queued, ...Object.values(world.machines).flatMap(ownWaits)];
}
