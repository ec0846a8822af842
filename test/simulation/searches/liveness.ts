/** Random administration and faults on the practice clusters and the drills' bases. Nothing may get stuck. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packWorld } from '../../../src/engine/persistence/world-file';
import { allWorldNames } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { Dice } from '../../conformance/random-clusters/dice';
import { transcript } from '../driver';
import { membersOf } from '../liveness/inventory';
import { drawMoves } from '../liveness/moves';
import { shrink } from '../liveness/shrink';
import { STARTS, type Start, worldOf } from '../liveness/starts';
import { type Failure, failureOf } from '../liveness/walk';

const MOVES = 30;

function saved(folder: string, name: string, world: World): string {
  const file = join(folder, `${name}.json.gz`);
  writeFileSync(file, packWorld(world));
  return file;
}

async function report({ name, tools }: Start, start: World, { moves, steps, world }: Failure): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-walk-'));
  const isNamed = (await allWorldNames()).includes(name);
  return [
    `${name} with the ${tools} tools, shrunk to ${moves.length} of ${MOVES} moves`,
    transcript(isNamed ? `${name} --tools ${tools}` : saved(folder, 'start', start), steps),
    `To look around, import ${saved(folder, 'end', world)} in the page.`,
  ].join('\n');
}

/** Consecutive seeds take the starts in turn. */
export async function searchLiveness(seed: number): Promise<void> {
  const start = STARTS.at(seed % STARTS.length) as Start;
  const world = await worldOf(start);
  const failure = await failureOf(world, drawMoves(new Dice(seed), membersOf(world), MOVES));
  if (!failure) return;

  const smallest = await shrink(world, failure);
  throw new Error(await report(start, world, smallest), { cause: smallest.error });
}
