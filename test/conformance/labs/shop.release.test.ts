import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { memoize } from '../../../src/kernel/memoize';
import type { Disaster } from '../../../src/lab/format/model';
import { judgeDisaster } from '../../../src/lab/grading/disasters';
import { aftermath, play } from '../../../src/lab/prover/play';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import type { World } from '../../../src/world/world';
import type { Checkpoint } from '../../../tools/recorder/labs/checkpoint';
import { stepsOf } from '../../../tools/recorder/labs/moves';
import { readPlay, readPlays, recordedCheckpoints } from '../../../tools/recorder/labs/plays';

const CUSTOMER = 'node3';

const catalogue = labCatalogue();
const find = (id: string) => catalogue.lab(id);
const lab = (await find('keep-shop-open')).variant(1);

const designOf = memoize(async (id: string): Promise<World> => {
  const worlds = await play(lab, await labWorld(lab, 1, find), stepsOf(lab, readPlay(id)));
  return aftermath(worlds.at(-1) as World);
});

/** What the real customer saw. A shop that is closed gives no count of lost orders. */
function realTile(checkpoints: readonly Checkpoint[], within: number) {
  const figures = (label: string) =>
    checkpoints.map(({ nodes }) => Number.parseInt(nodes[CUSTOMER]?.join('\n').split(label)[1] ?? '', 10));
  const lost = figures('orders lost: ');
  const waits = figures('longest wait: ');

  return {
    isSurvived: lost.every((count) => count === 0) && waits.every((seconds) => seconds <= within),
    hasLostOrders: lost.some((count) => count > 0),
  };
}

const disasterOf = (tile: string) => lab.exam.find(({ id }) => id === tile)?.disaster as Disaster;

async function simulatedTile(id: string, tile: string) {
  const { isWorse, isUnneeded, summary } = await judgeDisaster(disasterOf(tile), await designOf(id));
  const outcome = summary?.outcome.en ?? '';

  return { isSurvived: !isWorse && !isUnneeded, hasLostOrders: /orders? lost/.test(outcome), outcome };
}

const TILES_BY_PLAY = new Map([
  ['keep-shop-open', lab.exam.map(({ id }) => id)],
  ['keep-shop-open.no-mirror-fencing', ['cut-cable', 'stale-copy']],
]);

test('no other play has an epilogue, since nothing would compare it', () => {
  expect(readPlays().flatMap(({ id, epilogue }) => (epilogue ? id : []))).toEqual([...TILES_BY_PLAY.keys()]);
});

describe.each([...TILES_BY_PLAY])('%s', (id, tiles) => {
  test.each(tiles)('the tile %s has the verdict of real kernels, though not their seconds', async (tile) => {
    const real = Object.entries(recordedCheckpoints(id)).flatMap(([name, checkpoint]) =>
      name.startsWith(`${tile}.`) ? checkpoint : [],
    );
    expect(real).not.toEqual([]);

    expect(await simulatedTile(id, tile)).toMatchObject(realTile(real, disasterOf(tile).within));
  });
});

test('with a stale copy, the shop stays closed until the power returns', async () => {
  const waiting = recordedCheckpoints('keep-shop-open')['stale-copy-waits']?.nodes;
  expect(waiting).toMatchObject({ node1: ['off'], [CUSTOMER]: ['up'] });
  expect(waiting?.node2).toContain('Unpromoted: [ node2 ]');

  expect((await simulatedTile('keep-shop-open', 'stale-copy')).outcome).toMatch(/after power/);
});
