import { attribute } from '../../src/analysis/causes/attribution';
import { withCauses } from '../../src/analysis/causes/cases';
import { stressBaselineOf } from '../../src/analysis/stress/baseline';
import { runScenario, type ScenarioResult } from '../../src/analysis/stress/run';
import { scenariosOf } from '../../src/analysis/stress/scenarios';
import { mustRun } from '../../src/lab/worlds/san';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

/** Lines of `node1# command`, where `node1,node2#` types on both. */
export async function after(world: World | Promise<World>, ...lines: string[]): Promise<World> {
  const simulation = Simulation.ofFork(await world);
  for (const line of lines) {
    const [, machines = '', command = ''] = /^(\S+)# (.*)$/s.exec(line) ?? [];
    for (const machine of machines.split(',')) await mustRun(simulation, machine, command);
  }
  return simulation.world;
}

/** Without the search for causes, which plays the scenario again for each cure. */
export async function observedResultOf(world: World, id: string): Promise<ScenarioResult> {
  const baseline = await stressBaselineOf(world);
  const scenario = scenariosOf(baseline, { pairs: id.includes('+') }).find((each) => each.id === id);
  if (!scenario) throw new Error(`no scenario ${id}`);
  return runScenario(baseline, scenario);
}

export async function resultOf(world: World, id: string): Promise<ScenarioResult> {
  const result = await observedResultOf(world, id);
  return withCauses(result, await attribute(await stressBaselineOf(world), result));
}

export async function resultsOf(world: World, ...ids: string[]): Promise<Map<string, ScenarioResult>> {
  const results = new Map<string, ScenarioResult>();
  for (const id of ids) results.set(id, await resultOf(world, id));
  return results;
}

export const causesIn = async (world: Promise<World>, id: string) =>
  (await resultOf(await world, id)).findings[0]?.causes;
