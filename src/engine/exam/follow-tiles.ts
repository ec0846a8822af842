import type { ExamProgress } from '../../lab/grading/exam';
import { TileBoard } from '../../views/tiles/board';
import type { TestTile } from '../../views/tiles/tile-view';
import type { World } from '../../world/world';
import type { LabPort } from '../ports';

/** Fills the tiles of a lab's test from its progress. `onChange` is first called when the trials begin. */
export function followTiles(
  lab: LabPort,
  world: World,
  onChange: (tiles: TestTile[]) => void = () => {},
): { board: TileBoard; follow: ExamProgress } {
  const board = new TileBoard(lab.variantFor?.(world).exam ?? []);
  let hasBegun = false;

  const follow: ExamProgress = (_done, of, attempt, tried) => {
    board.unlock(of);
    if (tried) board.addDerived(tried);
    if (attempt) board.add(attempt);

    if (tried || attempt || !hasBegun) onChange(board.tiles);
    hasBegun = true;
  };

  return { board, follow };
}
