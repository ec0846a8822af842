import { unmetVisibleGoals } from '../lab/grading/goals';
import type { FindRepair } from '../lab/prover/follow-hints';
import { explain } from './explain';
import { Replay } from './work/replay';
import { workOfScript } from './work/script-work';

/** What the last step of a hint would tell a student who has typed a script. The prover lies in a lower layer, so it is given this. */
export const findRepair: FindRepair = async (lab, start, steps) => {
  const work = await Replay.of(lab, workOfScript(start, steps));
  const [open] = await unmetVisibleGoals(lab, await work.end());
  const explanation = open && (await explain(work, { goal: open.goal }));
  return (explanation?.cause?.kind !== 'next' && explanation?.repair) || [];
};
