import { expect, test } from 'vitest';
import type { Trial } from '../../lab/format/model';
import { promiseOf } from '../../lab/grading/testing';
import type { Attempt, TriedTrial } from '../../lab/grading/trial';
import { asTranslated } from '../../text/translated';
import { TileBoard } from './board';

const title = asTranslated('It survives.');
const promise = promiseOf({ under: ['power-off'], served: 'web' });
const TRIAL: Trial = { id: 'survives', title, weight: 1, actions: [], expect: [], always: null, promise };

test.each([
  [
    ['power-off', 'restart', 'move'],
    ['move', 'restart'],
  ],
  [['power-off', 'restart'], ['restart']],
] as const)('after passing %j, the tile of a promise also tells of %j', (kinds, alsoPassed) => {
  const board = new TileBoard([TRIAL]);
  for (const kind of kinds) board.addDerived({ trial: TRIAL.id, kind, title } as TriedTrial);
  expect(board.tiles[0]?.alsoPassed).toBeUndefined();

  board.add({ result: { id: TRIAL.id, verdict: 'passed' } } as Attempt);
  expect(board.tiles).toMatchObject([{ picture: 'power', state: 'passed', alsoPassed }]);
});
