import type { World } from '../../world/world';
import type { Lab, Script } from '../format/model';
import { type Problem, placed, problemIn } from '../format/problem';
import { grade, unmetRequiredGoals } from '../grading/goals';
import { settle } from '../grading/settle';
import { runTrial } from '../grading/trial';
import { PROOFS } from './messages';

/**
 * The panel offers the exam as soon as the required goals are met. If that is before the solution's end, the exam must be
 * passed there too. `states` are the worlds before each step and after the last.
 */
export async function earlyExam(lab: Lab, { file, steps }: Script, states: readonly World[]): Promise<Problem[]> {
  let first: { at: number; world: World } | undefined;
  for (let at = steps.length - 1; at > 0; at--) {
    const world = await settle(lab, states[at] as World);
    if (unmetRequiredGoals(lab, await grade(lab, world)).length > 0) break;
    first = { at, world };
  }
  if (!first) return [];
  const { at, world } = first;
  for (const trial of lab.exam) {
    const { id, verdict, detail } = await placed(lab.source.place(['exam']), () => runTrial(trial, world));
    if (verdict === 'failed') return [problemIn(file, PROOFS.earlyExam(file, id, detail), steps[at]?.line)];
  }
  return [];
}
