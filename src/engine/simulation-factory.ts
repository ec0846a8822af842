import { seedRandom } from '../kernel/random';
import type { LabHost } from '../lab/lab-command';
import { boundProcess } from '../shell/bound';
import type { Process } from '../shell/process';
import type { Resumption } from '../shell/resumption';
import { TerminalSession } from '../shell/terminal';
import { registerEvaluatorLoader } from '../simulation/invariants';
import { parseWorld } from '../simulation/saved-world';
import { Simulation, withoutSessions } from '../simulation/simulation';
import type { World } from '../world/world';
import { refundWaits } from './clock/free-waits';
import { resumeCustomers } from './orders/customers';
import type { SimulationFactory, SimulationPort, TerminalEvents, TerminalPort } from './ports';
import { withUnpackedStart } from './steps/packed-start';
import { guardWatchers } from './terminals/watcher-guard';

class EngineSimulation extends Simulation implements SimulationPort {
  /** Only kept in a lab whose time limit depends on them. */
  readonly #terminals: TerminalPort[] = [];

  openTerminal(
    machine: string,
    columns: number,
    rows: number,
    events: TerminalEvents,
    resumption?: Resumption,
  ): TerminalPort {
    if (resumption?.watcher) guardWatchers(this.processes);
    const terminal = new TerminalSession(this.processes, {
      machine,
      columns,
      rows,
      resumption,
      output: (data) => events.output(data),
      offer: (offer) => events.offer(offer),
    });
    if (this.world.lab?.freeWaits && this.#terminals.push(terminal) === 1) refundWaits(this.runtime, this.#terminals);
    return terminal;
  }
}

// After a reload, the saved world runs before its lab is loaded.
registerEvaluatorLoader(() => import('../lab/grading/invariants'));

const labCommand = () => import('../lab/lab-command');

async function runLab(process: Process, host: LabHost): Promise<number> {
  // The other actions reach the engine without a transaction.
  if (process.argv[1] !== 'grade') boundProcess(process).running.refuseIfReadOnly();
  return (await labCommand()).labProgram(host)(process);
}

/** Simulated ms for which an imported world is run, to check that it works. */
const TRIAL_MS = 10_000;

/** `fetchWorld` gives a start world that was made with seed 1, by its name or as `lab/ID`, if there is one. */
export const simulationFactory = (fetchWorld: (name: string) => Promise<World | undefined>): SimulationFactory => ({
  async fresh(name, seed) {
    const world = await fetchWorld(name);
    if (world) return { ...world, random: seedRandom(seed) };
    return (await import('../lab/worlds/worlds')).startWorld(name, seed);
  },
  async labStart(lab, seed) {
    const world = await fetchWorld(`lab/${lab}`);
    // A world with per-student variables can't be prebuilt.
    return world && world.lab?.seed === undefined ? { ...world, random: seedRandom(seed) } : null;
  },
  run(world, lab) {
    const simulation = new EngineSimulation(
      world,
      { lab: (process) => runLab(process, lab) },
      { lab: { load: async () => (await labCommand()).labCompleter(lab) } },
    );
    resumeCustomers(simulation.runtime);
    return simulation;
  },
  without: withoutSessions,
  async tryOut(world) {
    (await import('../simulation/validation/validate-world')).validateWorld(world);
    const copy = Simulation.ofFork(world);
    await copy.runtime.run(copy.world.now + TRIAL_MS);
    for (const [name, { power }] of Object.entries(copy.world.machines)) {
      if (power === 'running') await copy.command(name, 'true', { limit: TRIAL_MS });
    }
  },
  parse: (text, update = (stored) => stored) => parseWorld(text, (stored) => update(withUnpackedStart(stored))),
});
