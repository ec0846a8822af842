import { entriesBetween, type Moments, runExplainer } from '../../course/run';
import type { Explainer } from '../../course/schema';
import type { Step } from '../../simulation/scripts/steps';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import { sceneViewOf } from '../feeds/scene-view';
import { diffViews, type PublicView } from '../view';

/** One frame of an explainer: a moment at which the view changes or there is something new to read. */
export interface Frame {
  readonly elapsed: Millis;
  readonly view: PublicView;
  readonly entries: readonly HistoryEntry[];
  readonly step?: Step;
  readonly output?: string;
}

export interface ExplainerFrames {
  readonly frames: readonly Frame[];
  readonly reading: string;
}

export interface ExplainerRequest {
  readonly explainer: Explainer;
  readonly knob: string;
}

/**
 * A state without a history entry gets a frame only if it lasts this long. This skips the daemons' bursts of messages.
 */
const STABLE_MS = 200;

export async function explainerFrames({ explainer, knob }: ExplainerRequest): Promise<ExplainerFrames> {
  const { moments, reading } = await runExplainer(explainer, knob);
  return { frames: framesOf(moments), reading };
}

export function framesOf(moments: Moments): Frame[] {
  const worlds = moments.map(({ world }) => world);
  const start = moments[0].world;
  const frames: Frame[] = [];
  let before = start;
  for (const [at, { world, step, output }] of moments.entries()) {
    const entries = entriesBetween(before, world);
    const next = moments[at + 1];
    const isNotable = at === 0 || !next || entries.length > 0 || step || output;
    before = world;
    if (!isNotable && next.world.now - world.now < STABLE_MS) continue;
    const previous = frames.at(-1)?.view ?? null;
    const view = sceneViewOf(world, worlds.slice(0, at));
    // An unchanged view reuses the same object. `postMessage` preserves that identity, so the page needn't redraw.
    // The player keeps the time itself.
    const { clock } = previous ?? view;
    const same = diffViews(previous, { ...view, clock }) ? null : previous;
    if (isNotable || !same) frames.push({ elapsed: world.now - start.now, view: same ?? view, entries, step, output });
  }
  return frames;
}
