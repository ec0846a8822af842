import type { World } from '../../../src/world/world';
import { type Failure, failureOf } from './walk';

/** Leaves out ever smaller runs of moves, as long as the walk still breaks the same rule (delta debugging). */
export async function shrink(start: World, failure: Failure): Promise<Failure> {
  let smallest = failure;
  let size = failure.moves.length;
  do {
    size = Math.ceil(Math.min(size, smallest.moves.length) / 2);
    for (let at = 0; at < smallest.moves.length;) {
      const shorter = await failureOf(start, smallest.moves.toSpliced(at, size));
      if (shorter?.rule === failure.rule) smallest = shorter;
      else at += size;
    }
  } while (size > 1);
  return smallest;
}
