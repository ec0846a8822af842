import type { Trial } from '../../lab/format/model';
import type { Attempt } from '../../lab/grading/trial';
import { OUTCOMES } from './messages';
import type { PlannedTile } from './plan';
import type { TestTile, TileState } from './tile-view';

function stateOf({ result, isUnjudged, isUnscored }: Attempt): TileState {
  if (result.verdict === 'failed') return isUnjudged ? 'unjudged' : 'failed';
  if (result.isUnneeded) return 'unneeded';

  return isUnscored ? 'unjudged' : 'passed';
}

/** A disaster is one tile, whatever it has tried. */
export function disasterTile(plan: PlannedTile, attempt: Attempt | undefined, isLocked: boolean): TestTile {
  if (!attempt) return { ...plan, state: isLocked ? 'locked' : 'waiting', failures: [] };

  const { result, summary, moments } = attempt;
  return {
    ...plan,
    state: stateOf(attempt),
    outcome: summary?.outcome ?? OUTCOMES.unjudged,
    outageMs: summary?.outageMs,
    failures: result.verdict === 'failed' ? [result.id] : [],
    played: moments.length > 1 ? result.id : undefined,
  };
}

/** Marks the first of the `staged` disasters that still stands in the way. */
export function withOpenTile(tiles: readonly TestTile[], staged: readonly Trial[]): TestTile[] {
  const open = tiles.find(
    ({ id, state }) => state !== 'passed' && state !== 'unneeded' && staged.some((trial) => trial.id === id),
  );

  return tiles.map((tile) => (tile === open ? { ...tile, isOpen: true } : tile));
}
