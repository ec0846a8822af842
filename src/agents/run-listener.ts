import type { UnitExecution } from '../world/unit';
import type { World } from '../world/world';
import { type ScriptEnd, scriptEnded, scriptTaken, scriptWrote } from './ocf/script';
import { fenceRunEnded, fenceRunTaken, fenceRunWrote } from './stonith/run';

/** A daemon of pacemaker's that has an agent's program run beside the world, and hears what becomes of it. */
export interface Employer {
  /** It runs, under the number `taken`. */
  taken(world: World, machine: string, pid: number, taken: number): void;
  wrote(world: World, machine: string, pid: number, stream: 'stdout' | 'stderr', text: string): void;
  ended(world: World, machine: string, pid: number, end: ScriptEnd): void;
}

/** Who waits for a process; null for the commands of units. */
export function employerOf({ call, fenceRun }: UnitExecution): Employer | null {
  if (call !== undefined) {
    return {
      taken: (world, machine, pid, taken) => scriptTaken(world, machine, call, pid, taken),
      // What a resource agent prints is lost; in its error stream the executor looks for the exit reason.
      wrote: (world, machine, pid, stream, text) => {
        if (stream === 'stderr') scriptWrote(world, machine, call, pid, text);
      },
      ended: (world, machine, pid, end) => scriptEnded(world, machine, call, pid, end),
    };
  }
  if (fenceRun === undefined) return null;
  return {
    taken: (world, machine, _pid, taken) => fenceRunTaken(world, machine, fenceRun, taken),
    wrote: (world, machine, _pid, stream, text) => fenceRunWrote(world, machine, fenceRun, stream, text),
    ended: (world, machine, pid, end) => fenceRunEnded(world, machine, fenceRun, pid, end),
  };
}
