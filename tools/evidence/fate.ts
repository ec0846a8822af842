import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { lostInRestart, running } from './restart';

/** Long enough for each monitor to run. */
const WATCH_MS = 120_000;

/** How a saved cluster fares once it is opened. */
export interface Fate {
  /** Its machines, units, nodes and resources, after a while. */
  readonly running: readonly string[];
  readonly lostInRestart: readonly string[];
  /** Pacemaker's failed actions, before the restart and after it. */
  readonly failures: readonly string[];
}

async function failedActions(simulation: Simulation): Promise<string[]> {
  const found = new Set<string>();

  for (const { name, pacemaker } of Object.values(simulation.world.machines)) {
    if (!pacemaker) continue;

    const { stdout } = await simulation.command(name, 'crm_mon -1 --output-as=xml');
    for (const [, action = ''] of stdout.matchAll(/<failure op_key="([^"]+)"/g)) found.add(action);
  }

  return [...found];
}

export async function fateOf(saved: string): Promise<Fate> {
  const simulation = new Simulation(parseWorld(saved));
  await simulation.runtime.run(simulation.world.now + WATCH_MS);

  const ran = await running(simulation);
  const failedAtFirst = await failedActions(simulation);
  const lost = await lostInRestart(simulation);

  return { running: ran, lostInRestart: lost, failures: [...failedAtFirst, ...(await failedActions(simulation))] };
}
