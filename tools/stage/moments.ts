import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import type { PublicView } from '../../src/engine/view';
import { narrate } from '../../src/pages/student/topology/statements/narration';
import type { World } from '../../src/world/world';

/** The view from the middle of each stretch of a run during which the narration stays the same. */
export function momentsOf(worlds: readonly World[]): PublicView[] {
  const stretches: { text: string | undefined; views: PublicView[] }[] = [];
  for (const [at, world] of worlds.entries()) {
    const view = sceneViewOf(world, worlds.slice(0, at));
    const text = narrate(view, 'en')[0]?.text;
    const last = stretches.at(-1);
    if (last && last.text === text) last.views.push(view);
    else stretches.push({ text, views: [view] });
  }
  // Nobody could read a stretch that lasts for a single step.
  return stretches.flatMap(({ views }, at) => (at === 0 || views.length > 1 ? (views[views.length >> 1] ?? []) : []));
}
