/** The simulator's side of a chapter's figure. */
import { hasLanes, hasPicture } from '../../course/figures';
import { entriesBetween, type Moments, playScenario, runExplainer } from '../../course/run';
import type { Explainer } from '../../course/schema';
import { Simulation } from '../../simulation/simulation';
import type { Account } from '../../views/account/account-view';
import { accountOfRun } from '../../views/account/accounts';
import type { RunLanes } from '../../views/account/lanes/lane-view';
import { lanesOfRun } from '../../views/account/lanes/run-lanes';
import { withSbd } from '../../views/account/lanes/sbd';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { framesOf } from './frames';
import { recordingOf } from './record';
import type { Recording } from './recording';

export interface FigureRequest {
  readonly explainer: Explainer;
  /** The value of the knob. */
  readonly value: string;
}

export interface FigureMoment extends FigureRequest {
  readonly position: Millis;
}

/** What a figure shows for one stop of its knob. */
export interface FigureRun {
  /** Null where the answer is only a command's output. */
  readonly recording: Recording | null;
  /** When something happens, in order. */
  readonly events: readonly Millis[];
  /** What the run led to. Absent without a picture. */
  readonly account?: Account;
  /** Only in a figure that draws them. */
  readonly lanes?: RunLanes;
  /** The gauge's value at the end. */
  readonly reading: string;
  /** Without a picture: what each line of `play` printed. */
  readonly outputs?: readonly string[];
}

export async function recordFigure({ explainer, value }: FigureRequest): Promise<FigureRun> {
  const { moments, reading } = await runExplainer(explainer, value);
  if (!hasPicture(explainer)) {
    const outputs = moments.flatMap((moment) => moment.output ?? []);
    return { recording: null, events: [], reading, outputs };
  }

  const [{ world: start }, ...later] = moments;
  const worlds = [start, ...later.map(({ world }) => world)] as const;
  const frames = framesOf(moments, explainer.draws);
  const account = accountOfRun(worlds);
  const samples = frames.map(({ elapsed, view }) => ({
    now: start.now + elapsed,
    waits: withSbd(view.mechanism.waits, view.roles.sbd),
  }));
  const lanes = hasLanes(explainer) ? lanesOfRun(worlds, samples, account) : undefined;

  return { recording: recordingOf(frames), events: eventsOf(moments), account, lanes, reading };
}

function eventsOf(moments: Moments): Millis[] {
  const start = moments[0].world;
  const end = moments.at(-1)?.world ?? start;
  const steps = moments.flatMap(({ world, step }) => (step ? world.now : []));
  const entries = entriesBetween(start, end).map(({ time }) => time);

  return [...new Set([...steps, ...entries])].map((time) => time - start.now).sort((a, b) => a - b);
}

/** The world that a figure shows at `position`. A run is deterministic, so it is played again instead of being kept. */
export async function figureWorld({ explainer, value, position }: FigureMoment): Promise<World> {
  const { moments, end } = await playScenario(explainer, value);
  const [first] = moments;
  const now = Math.min(end.now, first.world.now + position);
  const { world } = (position > 0 && moments.findLast((moment) => moment.world.now <= now)) || first;

  // Nothing happens between two moments, but their timers run down.
  const simulation = Simulation.ofFork(world).writingThrough();
  if (world.now < now) await simulation.runtime.run(now);

  return simulation.closed();
}
