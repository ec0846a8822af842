import { domainNameIn, guestOn, VIRTUAL_DOMAIN } from '../agents/facts/virtual-domain';
import { killStandIn } from '../agents/stand-ins/state';
import { record } from '../kernel/history';
import { entryOf } from '../kernel/records';
import { processName } from '../machine/systemd/processes';
import { killProcess } from '../machine/units';
import type { Machine } from '../world/machine';
import type { ProcessRecord } from '../world/unit';
import type { World } from '../world/world';
import type { FaultOf } from './fault';

const SIGNALS = { kill: 'KILL', stop: 'STOP', continue: 'CONT' } as const;

/** Process names of servers whose resource agent is named differently. */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = { apache: ['httpd', 'apache2'], pgsql: ['postgres'] };

/** Signals the processes with a given name, or those of a resource. */
export function signalProcesses(world: World, fault: FaultOf<'process'>): string | null {
  const machine = world.machines[fault.machine] as Machine;
  const found = fault.name === undefined ? ofResource(machine, fault.resource ?? '') : named(machine, [fault.name]);
  const what = fault.name ?? `of ${fault.resource}`;
  const isPlayed = fault.action === 'kill' && killStandIn(world, machine, fault.resource ?? '');
  if (found.length === 0 && !isPlayed) return `no process ${what} runs on ${machine.name}`;
  record(world, 'fault.process', machine.name, {
    what: fault.name ?? fault.resource ?? '',
    signal: SIGNALS[fault.action],
  });
  for (const { pid } of found) killProcess(world, machine.name, pid, SIGNALS[fault.action]);
  return null;
}

/** Finds daemons by name, ignoring terminal sessions. Linux truncates process names to 15 characters. */
function named(machine: Machine, names: readonly string[]): ProcessRecord[] {
  return Object.values(machine.processes).filter(
    (process) =>
      !process.session && process.pid !== 1 && names.some((name) => name.slice(0, 15) === processName(process)),
  );
}

function ofResource(machine: Machine, id: string): ProcessRecord[] {
  const { type, parameters } = entryOf(machine.pacemaker?.executor.history, id) ?? {};
  if (type === undefined) return [];
  const main =
    type === VIRTUAL_DOMAIN
      ? guestOn(machine, domainNameIn(machine, parameters?.config))?.pid
      : machine.units[`${type}.service`]?.mainPid;
  const process = main ? machine.processes[main] : undefined;
  return process ? [process] : named(machine, entryOf(PROGRAMS, type) ?? [type]);
}
