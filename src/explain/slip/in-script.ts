import { unmetVisibleGoals } from '../../lab/grading/goals';
import type { FindsSlip } from '../../lab/prover/follow-hints';
import { explain } from '../explain';
import { Replay } from '../work/replay';
import { workOfScript } from '../work/script-work';

/** The prover lies in a lower layer, so it is given this. */
export const findsSlip: FindsSlip = async (lab, start, steps) => {
  const work = await Replay.of(lab, workOfScript(start, steps));
  const [open] = await unmetVisibleGoals(lab, await work.end());
  const explanation = open && (await explain(work, { goal: open.goal }, { withoutRepair: true }));
  return Boolean(explanation?.cause?.corrected.length);
};
