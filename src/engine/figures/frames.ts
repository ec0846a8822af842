import { type Focus, focusOf } from '../../course/focus';
import { placementPartsOf } from '../../course/placement-parts';
import { entriesBetween, type Moments } from '../../course/run';
import type { Explainer } from '../../course/schema';
import { weakMemoize } from '../../kernel/memoize';
import { focusViewOf } from '../../views/focus';
import { placementOf } from '../../views/placement/placement';
import { fullScoreOf } from '../../views/placement/score-scale';
import { withTrail } from '../../views/placement/trail';
import { NO_STORAGE } from '../../views/storage/storage-view';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { sceneViewOf } from '../feeds/scene-view';
import { diffViews, type PublicView } from '../view';

/** A moment at which the view changes or something happens. */
export interface Frame {
  readonly elapsed: Millis;
  readonly view: PublicView;
}

/**
 * A state without a history entry gets a frame only if it lasts this long. This skips the daemons' bursts of messages.
 */
const STABLE_MS = 200;

function withFocus(view: PublicView, world: World, focus: Focus | undefined): PublicView {
  if (!focus) return view;
  return { ...view, mechanism: { ...view.mechanism, focus: focusViewOf(world, view.machines, focus) } };
}

function withPlacement(view: PublicView, previous: PublicView | null, start: World, world: World, draws: string[]) {
  const parts = placementPartsOf(draws);
  const present = parts.length > 0 && placementOf(world, view.machines, parts);
  if (!present) return view;

  const placement = withTrail(present, previous?.mechanism.placement, entriesBetween(start, world));
  return { ...view, mechanism: { ...view.mechanism, placement } };
}

/** A score that stays the same must keep its height while the others change. */
function onOneScale(frames: readonly Frame[]): Frame[] {
  const fullScore = fullScoreOf(...frames.flatMap(({ view }) => view.mechanism.placement?.ranking ?? []));
  // Frames that shared a view still do.
  const scaled = weakMemoize((view: PublicView): PublicView => {
    const { placement } = view.mechanism;
    if (!placement?.ranking) return view;

    const ranking = { ...placement.ranking, fullScore };
    return { ...view, mechanism: { ...view.mechanism, placement: { ...placement, ranking } } };
  });

  return frames.map(({ elapsed, view }) => ({ elapsed, view: scaled(view) }));
}

/** `draws` is the explainer's. A picture of one mechanism needs more than the ordinary view. */
export function framesOf(moments: Moments, draws: Explainer['draws'] = []): Frame[] {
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
    const scene = sceneViewOf(world, worlds.slice(0, at));
    const storage = draws.includes('storage') ? scene.storage : NO_STORAGE;
    const focused = withFocus({ ...scene, storage }, world, focusOf(draws));
    const view = withPlacement(focused, previous, start, world, draws);
    // A view that differs only by its clock is unchanged, since the page keeps the time itself.
    const { clock } = previous ?? view;
    const same = diffViews(previous, { ...view, clock }) ? null : previous;
    if (isNotable || !same) frames.push({ elapsed: world.now - start.now, view: same ?? view });
  }
  return onOneScale(frames);
}
