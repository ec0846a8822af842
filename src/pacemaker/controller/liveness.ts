/**
 * Simulates hung (SIGSTOP) daemons. Their events are deferred, and pacemakerd restarts one that fails its liveness
 * checks.
 */
import {
  cancelEvent,
  type EventHandler,
  type EventMap,
  type EventType,
  insertEvent,
  schedule,
} from '../../kernel/events';
import { peek } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { isSuspended } from '../../machine/process-records';
import { killProcess } from '../../machine/units';
import type { Machine } from '../../world/machine';
import type { PacemakerDaemon } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { hasPacemaker } from '../peers';

declare module '../../kernel/events' {
  interface EventMap {
    /** pacemakerd checks a daemon that has already failed `tries` liveness checks. */
    'pacemakerd.liveness': { machine: string; pid: number; tries: number };
  }
}

/**
 * The interval in ms between checks of one daemon. pacemakerd checks one daemon a second, and waits a second for a hung
 * one.
 */
const CHECK_INTERVAL = 7000;
const TRIES = 5;
/** Deferred events are retried together at multiples of this interval in ms, which preserves their order. */
const RETRY_INTERVAL = 500;

const keyOf = (machine: string, pid: number) => `liveness:${machine}:${pid}`;

function scheduleLivenessCheck(world: World, check: EventMap['pacemakerd.liveness']): void {
  const { machine, pid } = check;
  schedule(world, CHECK_INTERVAL, 'pacemakerd.liveness', check, { machine, key: keyOf(machine, pid) });
}

export function daemonSuspended(world: World, { name }: Machine, pid: number, stopped: boolean): void {
  if (stopped) scheduleLivenessCheck(world, { machine: name, pid, tries: 0 });
  else cancelEvent(world, keyOf(name, pid));
}

/** A controller whose corosync has no quorum provider never finishes starting, and answers nobody. */
const lacksQuorumProvider = ({ corosync, pacemaker }: Machine, pid: number): boolean =>
  corosync?.settings.quorum.provider === null && pacemaker?.daemons.controld === pid;

export function checkLiveness(world: World, check: EventMap['pacemakerd.liveness']): void {
  const { pid } = check;
  const machine = world.machines[check.machine];
  if (!hasPacemaker(machine) || !(isSuspended(machine, pid) || lacksQuorumProvider(machine, pid))) return;
  const { pacemaker } = machine;
  const [daemon] = Object.entries(pacemaker.daemons).find(([, number]) => number === pid) ?? [];
  if (daemon === undefined || pacemaker.phase === 'stopping') return;
  const isWatched = pacemaker.pid !== 0 && !isSuspended(machine, pacemaker.pid);
  const tries = check.tries + Number(isWatched);
  const silent = `pacemaker-${daemon}[${pid}] is unresponsive to ipc after ${tries} tries`;
  if (tries < TRIES) {
    if (isWatched) logMessage(world, machine, 'pacemakerd', 'notice', silent);
    scheduleLivenessCheck(world, { ...check, tries });
    return;
  }
  logMessage(
    world,
    machine,
    'pacemakerd',
    'error',
    `${silent} but we found the pid so have it killed that we can restart`,
  );
  logMessage(world, machine, 'pacemakerd', 'notice', `Stopping pacemaker-${daemon}`);
  killProcess(world, machine.name, pid, 'KILL');
}

/**
 * Wraps a handler so that its events are deferred while one of these daemons hangs, or while the machine is an
 * unreachable remote node or frozen. A freeze holds back only the events that were pending, and peers add more.
 */
export function requiringDaemons<T extends EventType>(
  daemons: readonly PacemakerDaemon[],
  handler: EventHandler<T>,
): EventHandler<T> {
  return (world, payload, event) => {
    const machine = entryOf(world.machines, event.machine ?? '');
    if (
      hasPacemaker(machine) &&
      (machine.power === 'paused' ||
        peek(machine.pacemaker, 'remote')?.cutOff ||
        daemons.some((daemon) => isSuspended(machine, peek(machine.pacemaker, 'daemons')[daemon])))
    )
      insertEvent(world, { ...event, time: world.now + RETRY_INTERVAL - (world.now % RETRY_INTERVAL) });
    else handler(world, payload, event);
  };
}
