import { offerPackages } from '../../programs/families';
import { familyLoader } from '../../simulation/families';
import type { World } from '../../world/world';

/** How a world is built. The same code always builds the same world from the same recipe. */
export interface Recipe {
  /** The module of this folder that builds it. */
  readonly builder: 'worlds' | 'lab-world';
  /** Plain data: everything that the builder is given. */
  readonly inputs: unknown;
}

/** Gives the world of a recipe, and calls `build` only if it hasn't kept one. */
export type WorldStore = (recipe: Recipe, build: () => Promise<World>) => Promise<World>;

let store: WorldStore | null = null;

/**
 * In a checkout, tools/world-cache shares built worlds between processes.
 * @public Called by code that tools/world-cache/plugin.mjs adds.
 */
export function setWorldStore(given: WorldStore): void {
  store = given;
}

export async function storedWorld(recipe: Recipe, build: () => Promise<World>): Promise<World> {
  if (!store) return build();
  const world = await store(recipe, build);
  await loadCodeOf(world);
  return world;
}

/** Loads the code that building the world would have loaded. */
export async function loadCodeOf(world: World): Promise<void> {
  await offerPackages();
  for (let loading = familyLoader.missing(world); loading; loading = familyLoader.missing(world)) await loading;
}
