import type { Lab } from '../../lab/format/model';
import { recordTrial } from '../../lab/grading/unscored-trials';
import { type Replay, TileBoard } from '../../views/tiles/board';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import { untilGoalsReturn } from './until-goals-return';

/** The tiles that one trial fills by itself. */
export async function boardOfTrial(lab: Lab, id: string, world: World): Promise<TileBoard> {
  const board = new TileBoard(lab.exam);
  board.add(await recordTrial(lab, id, world, { progress: (tried) => tried && board.addDerived(tried) }));

  return board;
}

/** A tile or trial of the latest test as it ran. After a reload, it is run again on a copy of the present world. */
async function replayOf({ labSession, persistence, world }: Engine, id: string): Promise<Replay | undefined> {
  const { lab: port, board } = labSession;
  if (board) return board.replay(id);

  const lab = port?.variantFor?.(world);
  if (!lab) return undefined;

  const trial = persistence.exam?.tiles?.find((tile) => tile.id === id)?.played ?? id;
  const again = await boardOfTrial(lab, trial, world);
  if (labSession.lab !== port) return undefined;

  // A step that had a tile only because it failed has none once it is repaired.
  return again.replay(id) ?? again.replay(trial);
}

export async function playTile(engine: Engine, id: string): Promise<void> {
  const replay = await replayOf(engine, id);
  if (!replay) return;

  const { title, result, moments, awaited } = replay;
  const played = awaited?.keepsGoals ? await untilGoalsReturn(awaited, moments) : moments;
  await engine.labSession.play({ trial: id, title, result }, played);
}
