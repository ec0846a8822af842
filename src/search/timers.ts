/** Tells the events that a recovery waits for from polls, and from those that an idle cluster has too. */
import { entryOf } from '../kernel/records';
import type { PendingEvent } from '../world/event';
import type { World } from '../world/world';

const ROUTINE = new Set([
  'booth.packet',
  'booth.timer',
  'cache.due',
  'chronyd.select',
  'corosync.pmtud',
  'cron.wake',
  'fencer.history',
  'haproxy.check',
  'machine.shutdown.check',
  'network.renew',
  'pacemaker.action-timer',
  'pacemaker.held',
  'pacemaker.recheck',
  'pacemaker.reconnect',
  'pacemaker.recurring',
  'qdevice.heuristics',
  'sbd.loop',
  'unit.elapse',
]);

export function isTimer(world: World, { type, payload }: PendingEvent): boolean {
  if (type !== 'pacemaker.operation') return !ROUTINE.has(type);
  const { machine, callId } = payload as { machine: string; callId: number };
  const running = entryOf(world.machines, machine)?.pacemaker?.executor.running;
  return !running?.some((operation) => operation.callId === callId && operation.repeated);
}

export const nextTimer = (world: World): number =>
  world.queue.find((event) => isTimer(world, event))?.time ?? Number.POSITIVE_INFINITY;

/** With a long token, corosync sets one timer after another before anything shows. */
export const isMembershipPending = ({ machines }: World): boolean =>
  Object.values(machines).some(
    ({ power, corosync }) =>
      power === 'running' &&
      corosync?.frozenSince === null &&
      (corosync.totem.tokenMissingSince !== null || corosync.totem.state !== 'operational'),
  );
