/** Plays commands, faults and waits in a simulation. It knows nothing about what is right; the checkers do. */
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

export interface Command {
  readonly node: string;
  readonly cmd: string;
  /** Simulated seconds after which it is killed. */
  readonly limit?: number;
}

/** A line of a transcript for `quorate run`. */
export type Step = Command | { readonly fault: Fault } | { readonly wait: number };

/** Called after each step. `status` is the exit status if a command ran. */
export type Observer = (step: Step, world: World, status?: number) => void;

const DEFAULT_LIMIT = 3600;

export const machineNames = (count: number) => Array.from({ length: count }, (_, index) => `node${index + 1}`);
export const nodeName = (machine: string) => `${machine}.example.com`;

/** Plays the steps in a fork of the world. A command for a machine that is not running is skipped. */
export async function play(start: World, steps: readonly Step[], observe?: Observer): Promise<Simulation> {
  const simulation = Simulation.ofFork(start);
  for (const step of steps) {
    let status: number | undefined;
    if ('wait' in step) await simulation.runtime.run(simulation.world.now + step.wait * 1000);
    else if ('fault' in step) simulation.runtime.transact((world) => injectFault(world, step.fault));
    else if (simulation.world.machines[step.node]?.power === 'running')
      ({ status } = await simulation.command(step.node, step.cmd, { limit: (step.limit ?? DEFAULT_LIMIT) * 1000 }));
    observe?.(step, simulation.world, status);
  }
  return simulation;
}

/** Runs a script that must succeed, and returns its output. */
export async function mustRun(simulation: Simulation, node: string, script: string): Promise<string> {
  const { status, stdout, stderr } = await simulation.command(node, `set -e; ${script}`, {
    limit: DEFAULT_LIMIT * 1000,
  });
  if (status !== 0) throw new Error(`${node}# ${script}\nexit status ${status}: ${stderr}`);
  return stdout;
}

/** A start world after set-up commands that must all succeed. */
export async function setUp(world: string, commands: readonly Command[]): Promise<World> {
  const simulation = new Simulation(await startWorld(world, 1));
  for (const { node, cmd } of commands) await mustRun(simulation, node, cmd);
  return simulation.closed();
}

/** Clears all faults and powers the machines on, waiting this many seconds after each of the two. */
export function powerUp(machines: readonly string[], wait: number): Step[] {
  const on = machines.map((machine): Step => ({ fault: { kind: 'power', machine, action: 'on' } }));
  return [{ fault: { kind: 'heal' } }, { wait }, ...on, { wait }];
}

/** A shell command that plays the steps again. */
export function transcript(world: string, steps: readonly Step[]): string {
  return [`quorate run --world ${world} - <<'STEPS'`, ...steps.map((step) => JSON.stringify(step)), 'STEPS'].join('\n');
}
