import type { UnitExecution } from '../world/unit';
import type { World } from '../world/world';
import { type ScriptEnd, scriptEnded, scriptTaken, scriptWrote } from './ocf/script';
import { fenceRunCause, fenceRunEnded, fenceRunTaken, fenceRunWrote } from './stonith/run';

/** Receives the progress of an agent process on behalf of the Pacemaker daemon that started it. */
export interface AgentRunListener {
  /** The history entry that the process acts on. */
  cause?(world: World, machine: string): number | null;
  /** The process has started. `taken` is its pid in the shell's process table. */
  taken(world: World, machine: string, pid: number, taken: number): void;
  wrote(world: World, machine: string, pid: number, stream: 'stdout' | 'stderr', text: string): void;
  ended(world: World, machine: string, pid: number, end: ScriptEnd): void;
}

/** The listener for a process; null if it is an ordinary unit's command. */
export function runListenerOf({ call, fenceRun }: UnitExecution): AgentRunListener | null {
  if (call !== undefined) {
    return {
      taken: (world, machine, pid, taken) => scriptTaken(world, machine, call, pid, taken),
      // A resource agent's stdout is discarded. The executor searches its stderr for the exit reason.
      wrote: (world, machine, pid, stream, text) => {
        if (stream === 'stderr') scriptWrote(world, machine, call, pid, text);
      },
      ended: (world, machine, pid, end) => scriptEnded(world, machine, call, pid, end),
    };
  }
  if (fenceRun === undefined) return null;
  return {
    cause: (world, machine) => fenceRunCause(world, machine, fenceRun),
    taken: (world, machine, _pid, taken) => fenceRunTaken(world, machine, fenceRun, taken),
    wrote: (world, machine, _pid, stream, text) => fenceRunWrote(world, machine, fenceRun, stream, text),
    ended: (world, machine, pid, end) => fenceRunEnded(world, machine, fenceRun, pid, end),
  };
}
