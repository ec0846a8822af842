import type { Trial } from '../../lab/format/model';
import { stagedIn } from '../../lab/grading/disasters/stages';
import { disasterTile, withOpenTile } from './disaster-tile';
import { planTiles } from './plan';
import type { TestTile } from './tile-view';

/** The disasters of a staged lab before any test. Undefined for other labs. */
export function stagedTiles(trials: readonly Trial[]): TestTile[] | undefined {
  const staged = stagedIn(trials);
  if (staged.length === 0) return undefined;

  const tiles = planTiles(staged).map((plan, at) => disasterTile(plan, undefined, at > 0));
  return withOpenTile(tiles, staged);
}
