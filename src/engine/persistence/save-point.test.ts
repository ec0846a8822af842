import { beforeEach, expect, test } from 'vitest';
import { SavePoint, type Snapshot } from './save-point';
import { settled } from './teststore';

let savePoint: SavePoint;
let captures: number;
let isInTurn: boolean;
let afterTurn: (() => void)[];
let served: number[];

/** Each capture is a world at the next millisecond. */
const use = () => savePoint.use(({ world }) => served.push(world.now));

function endTurn(): void {
  isInTurn = false;
  for (const action of afterTurn.splice(0)) action();
}

beforeEach(() => {
  [captures, isInTurn, afterTurn, served] = [0, true, [], []];
  savePoint = new SavePoint({
    capture: () => ({ world: { now: ++captures } }) as Snapshot,
    isInTurn: () => isInTurn,
    betweenTurns: async (action) => (isInTurn ? void afterTurn.push(action) : action()),
  });
  savePoint.mark();
});

test('all who wait get the state after the turn, captured once', async () => {
  const uses = [use(), use()];
  savePoint.setStalled(false);
  await settled();
  expect(served).toEqual([]);
  endTurn();
  expect([await Promise.all(uses), served, captures]).toEqual([[1, 2], [2, 2], 2]);
});

test('a turn that waits for a failed download is saved as it was before', async () => {
  const waiting = use();
  savePoint.setStalled(true);
  await waiting;
  await use();
  endTurn();
  expect(served).toEqual([1, 1]);
});

test('a failure reaches the one who asked, and no other', async () => {
  const failing = savePoint.use(() => {
    throw new Error('too large');
  });
  const other = use();
  endTurn();
  await expect(failing).rejects.toThrow('too large');
  await expect(other).resolves.toBe(1);
});
