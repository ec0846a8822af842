import { worldFacts } from '../analysis/facts/world-facts';
import type { Observation } from '../analysis/judge/observe';
import { watch } from '../analysis/judge/watch';
import { holdingsOf } from '../analysis/orders/holdings';
import { entryOf } from '../kernel/records';
import { startWorld } from '../lab/worlds/worlds';
import type { CommandResult } from '../shell/command';
import { mustPerform, outputOf, perform } from '../simulation/scripts/perform';
import { type Step, stepsOf } from '../simulation/scripts/steps';
import { Simulation } from '../simulation/simulation';
import type { HistoryEntry } from '../world/history';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { Explainer, Gauge } from './schema';

export interface Moment {
  readonly world: World;
  /** The step that starts at this moment. */
  readonly step?: Step;
  /** The output of the step that ends at this moment. */
  readonly output?: string;
}

/** A start world, the steps that prepare it, and the steps that are watched. */
export type Scenario = Pick<Explainer, 'after' | 'prepare' | 'play' | 'customers'>;

export type Moments = readonly [Moment, ...Moment[]];

export interface Run {
  readonly moments: Moments;
  /** The gauge's value at the end: the answer to the explainer's question. */
  readonly reading: string;
}

/** Fixed, so that learners see the same run that the tests check. */
const SEED = 1;
const SETTLE: Step = { wait: 5 };

export async function runExplainer(explainer: Explainer, knob: string): Promise<Run> {
  const { moments, end, last } = await playScenario(explainer, knob);
  return { moments, reading: readGauge(explainer.gauge, moments, end, last) };
}

/** Plays a scenario in its own world, with `knob` as the value of its setting. `last` is its last command's result. */
export async function playScenario(
  { after, prepare, play, customers }: Scenario,
  knob?: string,
): Promise<{ moments: Moments; end: World; last?: CommandResult }> {
  const simulation = Simulation.ofFork(await startWorld(`after-${after}`, SEED)).writingThrough();
  await mustPerform(simulation, [...stepsOf(prepare, knob), SETTLE]);
  if (customers) await takeFirstOrders(simulation);
  const moments: [Moment, ...Moment[]] = [{ world: simulation.world }];
  simulation.runtime.onLeave = (world) => moments.push({ world });
  let last: CommandResult | undefined;
  for (const step of stepsOf(play, knob)) {
    if (!('wait' in step)) moments.push({ world: simulation.world, step });
    const results = await perform(simulation, step);
    moments.push({ world: simulation.world, output: results.map(outputOf).filter(Boolean).join('\n') });
    last = results.at(-1) ?? last;
  }
  return { moments, end: simulation.world, last };
}

async function takeFirstOrders(simulation: Simulation): Promise<void> {
  const { attachCustomers, startCustomers } = await import('../analysis/orders/customers');
  const problem = startCustomers(simulation.runtime);
  if (problem) throw new Error(problem.en);

  attachCustomers(simulation.runtime);
  await mustPerform(simulation, [SETTLE]);
}

/** The history entries added between two worlds. */
export function entriesBetween(before: World, after: World): HistoryEntry[] {
  if (before.history === after.history) return [];
  const known = before.history.at(-1)?.id ?? -1;
  return after.history.filter(({ id }) => id > known);
}

const machineOf = (node: unknown) => String(node).replace(/\..*/, '');
const listOf = (machines: readonly string[]) => [...new Set(machines)].sort().join(' ');

function countLacking(world: World, machine: string): number {
  if (!world.orders) throw new Error('the gauge `lacks` needs customers');

  const written = holdingsOf(world, world.orders).find(({ copy }) => copy.machine === machine)?.written;
  return world.orders.orders.filter(
    ({ id, outcome, isArchived }) => outcome === 'confirmed' && !isArchived && !written?.has(id),
  ).length;
}

/** Clients are answered again a moment before the agent reports its start, so no history entry marks an outage's end. */
function firstOutageLength(moments: Moments): Millis | undefined {
  let observation: Observation | undefined;

  for (const { world } of moments) {
    observation = watch(world, observation);
    const [outage] = observation.services.flatMap(({ outages }) => outages);
    if (outage) return outage.to - outage.from;
  }

  return undefined;
}

function readGauge(gauge: Gauge, moments: Moments, end: World, last: CommandResult | undefined): string {
  const [{ world: start }] = moments;
  const entriesOfKind = (event: string) => entriesBetween(start, end).filter(({ kind }) => kind === event);
  const clusters = () => Object.entries(worldFacts(end).machines).map(([name, { cluster }]) => ({ ...cluster, name }));
  switch (gauge.kind) {
    case 'runs':
    case 'promoted': {
      // Ask each machine about itself, since its view of another partition may be long out of date.
      const role = gauge.kind === 'runs' ? 'running' : 'promoted';
      return listOf(
        clusters().flatMap(({ name, resources }) =>
          entryOf(resources, gauge.resource)?.[role].map(machineOf).includes(name) ? name : [],
        ),
      );
    }
    case 'quorate':
      return listOf(clusters().flatMap(({ name, quorate }) => (quorate ? name : [])));
    case 'fenced':
      return listOf(
        entriesOfKind('pacemaker.fenced').flatMap(({ facts }) =>
          facts.ok === false || facts.action === 'on' ? [] : machineOf(facts.node),
        ),
      );
    case 'seconds': {
      const [length] = gauge.event
        ? entriesOfKind(gauge.event).map(({ time }) => time - start.now)
        : [firstOutageLength(moments)];
      return length === undefined ? '' : (length / 1000).toFixed(1);
    }
    case 'order':
      return entriesOfKind(gauge.event)
        .map(({ facts }) => facts.resource)
        .join(' → ');
    case 'lacks':
      return String(countLacking(end, gauge.machine));
    case 'works':
      return last?.status === 0 ? 'yes' : 'no';
    case 'prints':
      return last?.stdout.trim().replace(/\s+/g, ' ') ?? '';
  }
}
