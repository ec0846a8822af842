import { readFileIfThere } from '../../machine/files';
import { killProcess } from '../../machine/units';
import type { AgentCall } from '../../pacemaker/executor/agent';
import type { Machine } from '../../world/machine';

/** The process that a pid file names, if there is one. Agents don't check that it is their server. */
export function processIn(machine: Machine, pidFile: string): number | undefined {
  const pid = Number.parseInt(readFileIfThere(machine, pidFile) ?? '', 10);
  return machine.processes[pid] ? pid : undefined;
}

/** Signals any process, also one of a terminal session. */
export function signalProcess({ world, machine }: AgentCall, pid: number, signal: 'TERM' | 'KILL'): void {
  const process = machine.processes[pid];
  if (!process?.session) {
    killProcess(world, machine.name, pid, signal);
    return;
  }

  // The program itself decides what SIGTERM does: it may have a trap, or be suspended.
  if (signal === 'TERM') {
    process.signals = [...(process.signals ?? []), signal];
    return;
  }

  // An interactive shell ignores SIGTERM. A process without a record is dead.
  const isShell = /^-?(bash|sh)$/.test(process.command);
  if (signal === 'KILL' || !isShell) delete machine.processes[pid];
}
