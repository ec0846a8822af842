/** Reads from a world what its cluster is waiting for before it can react further. */
import { entryOf } from '../../kernel/records';
import type { PendingEvent } from '../../world/event';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { roleOf } from './events';
import type { WaitKind } from './timers';

/** A shorter wait ends within the quiet time that precedes a verdict. */
export const LONG_MS = 20_000;

export interface Wait {
  readonly kind: WaitKind;
  readonly machine: string;
  /** What is awaited. A retry has the same subject. */
  readonly subject: string;
  /** Unique among the present waits. It stays the same when a timer is postponed. */
  readonly id: string;
  /** Null if no timer ends it. */
  readonly due: Millis | null;
  /** What makes a timer long, as it is written in the configuration. */
  readonly setting?: string;
  readonly isExtra?: true;
}

const CLUSTER_UNITS = ['corosync.service', 'pacemaker.service', 'keepalived.service'];

function timerWait(world: World, event: PendingEvent): Wait | null {
  const role = roleOf(world, event);
  if (typeof role === 'string') return null;
  const { type, key, sequence, time, payload } = event;
  const machine = entryOf(world.machines, event.machine ?? '');
  if (!machine) return null;

  const { awaits, setting, isExtra, furtherMs = 0 } = role;
  const { instance = '' } = payload as { instance?: string };
  const due = time + furtherMs;
  return {
    kind: awaits,
    machine: machine.name,
    subject: `${machine.name} ${type} ${instance}`,
    id: key ?? String(sequence),
    due,
    isExtra,
    ...(due - world.now > LONG_MS && { setting: typeof setting === 'function' ? setting(machine) : setting }),
  };
}

/** The timers of the event queue, and the operations and start jobs, whose programs may run without one. */
export function waitsIn(world: World): Wait[] {
  const { queue, machines } = world;
  const waits = queue.map((event) => timerWait(world, event)).filter((wait) => wait !== null);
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

/** Whether a machine is booting or shutting down, or a node is starting or stopping a resource, or fencing. */
export function isWorking({ machines }: World): boolean {
  return Object.values(machines).some(
    ({ power, pacemaker }) =>
      power === 'booting' ||
      power === 'stopping' ||
      (power === 'running' &&
        (pacemaker?.executor.running.some(({ repeated }) => !repeated) ||
          pacemaker?.fencer?.requests.some(({ state }) => state.kind !== 'ended'))),
  );
}

/** With a long token, corosync sets one timer after another before anything shows. */
export const isMembershipPending = ({ machines }: World): boolean =>
  Object.values(machines).some(
    ({ power, corosync }) =>
      power === 'running' &&
      corosync?.frozenSince === null &&
      (corosync.totem.tokenMissingSince !== null || corosync.totem.state !== 'operational'),
  );
