import type { Lab } from '../../../src/lab/format/model';
import type { FindLab } from '../../../src/lab/worlds/lab-world';
import type { Play } from './plays';

export type PlayedLabs = readonly [Lab, ...Lab[]];

/** The play's lab, or the parts of its stretch in their order. */
export async function playedLabs({ id, lab, stretch }: Play, find: FindLab): Promise<PlayedLabs> {
  const labs: [Lab, ...Lab[]] = [(await find(stretch?.to ?? lab)).variant(1)];

  while (stretch && labs[0].id !== stretch.from) {
    const { after } = labs[0];
    if (after === null) throw new Error(`${id}: ${stretch.to} doesn't follow ${stretch.from}`);
    labs.unshift((await find(after)).variant(1));
  }
  return labs;
}
