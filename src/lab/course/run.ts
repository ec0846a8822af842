import type { CommandResult } from '../../shell/command';
import { Simulation } from '../../simulation/simulation';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import { viewOf } from '../facts/view';
import { startWorld } from '../worlds/worlds';
import { mustPerform, perform } from './perform';
import type { Explainer, Gauge } from './schema';
import { type Step, stepsOf } from './steps';

export interface Moment {
  readonly world: World;
  /** What is begun now. */
  readonly step?: Step;
  /** What the step that ends now has printed. */
  readonly output?: string;
}

export interface Run {
  readonly moments: readonly [Moment, ...Moment[]];
  /** What the gauge shows at the end. */
  readonly reading: string;
}

/** Everybody sees the run that the test has seen. */
const SEED = 1;
const SETTLE: Step = { kind: 'wait', seconds: 5 };

/** Plays an explainer in a world of its own, with the knob at a value. */
export async function runExplainer({ after, prepare, play, gauge }: Explainer, knob: string): Promise<Run> {
  const simulation = Simulation.ofFork(await startWorld(`after-${after}`, SEED));
  await mustPerform(simulation, [...stepsOf(prepare, knob), SETTLE]);
  const start = simulation.world;
  const moments: [Moment, ...Moment[]] = [{ world: start }];
  simulation.runtime.onLeave = (world) => moments.push({ world });
  let last: CommandResult | undefined;
  for (const step of stepsOf(play, knob)) {
    if (step.kind !== 'wait') moments.push({ world: simulation.world, step });
    const results = await perform(simulation, step);
    moments.push({ world: simulation.world, output: results.map(outputOf).join('\n').trim() });
    last = results.at(-1) ?? last;
  }
  return { moments, reading: read(gauge, start, simulation.world, last) };
}

const outputOf = ({ stdout, stderr }: CommandResult) => (stdout + stderr).trim();

/** What has happened between two moments. */
export function entriesBetween(before: World, after: World): HistoryEntry[] {
  if (before.history === after.history) return [];
  const known = before.history.at(-1)?.id ?? -1;
  return after.history.filter(({ id }) => id > known);
}

const machineOf = (node: unknown) => String(node).replace(/\..*/, '');
const listOf = (machines: readonly string[]) => [...new Set(machines)].sort().join(' ');

function read(gauge: Gauge, start: World, end: World, last: CommandResult | undefined): string {
  const happened = (event: string) => entriesBetween(start, end).filter(({ kind }) => kind === event);
  const clusters = () => Object.entries(viewOf(end).machines).map(([name, { cluster }]) => ({ ...cluster, name }));
  switch (gauge.kind) {
    case 'runs':
    case 'promoted': {
      // Each machine is asked about itself: what it believes of another partition may be long out of date.
      const role = gauge.kind === 'runs' ? 'running' : 'promoted';
      return listOf(
        clusters().flatMap(({ name, resources }) =>
          resources[gauge.resource]?.[role].map(machineOf).includes(name) ? name : [],
        ),
      );
    }
    case 'quorate':
      return listOf(clusters().flatMap(({ name, quorate }) => (quorate ? name : [])));
    case 'fenced':
      return listOf(
        happened('pacemaker.fenced').flatMap(({ facts }) =>
          facts.ok === false || facts.action === 'on' ? [] : machineOf(facts.node),
        ),
      );
    case 'seconds': {
      const [first] = happened(gauge.event);
      return first ? ((first.time - start.now) / 1000).toFixed(1) : '';
    }
    case 'order':
      return happened(gauge.event)
        .map(({ facts }) => facts.resource)
        .join(' → ');
    case 'works':
      return last?.status === 0 ? 'yes' : 'no';
    case 'prints':
      return last?.stdout.trim().replace(/\s+/g, ' ') ?? '';
  }
}
