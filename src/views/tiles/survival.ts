import type { TileView } from './tile-view';

/** How many disasters are survived. One that has nothing to hit isn't counted either way. */
export function survivalOf(tiles: readonly TileView[]): { met: number; of: number } {
  return {
    met: tiles.filter(({ state }) => state === 'passed').length,
    of: tiles.filter(({ state }) => state !== 'unneeded').length,
  };
}
