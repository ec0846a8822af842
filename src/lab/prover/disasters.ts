/** What is proved differently in a lab whose task is to survive disasters. */

import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Lab, Script } from '../format/model';
import type { Problem } from '../format/problem';
import { attemptTrial } from '../grading/trial';
import { PROOFS } from './messages';

export const FRAGILE_START: Translated = {
  ko: '아무것도 하지 않으면 견디지 못하는 장애가 있습니다',
  en: 'doing nothing fails a disaster',
};

export const hasDisasters = ({ exam }: Lab): boolean => exam.some(({ disaster }) => disaster);

/** Whether a solution's steps are left out. Each such copy takes a whole test, so the further designs wait for `allMutants`. */
export const hasOmissions = (lab: Lab, solution: Script, allMutants = false): boolean =>
  allMutants || !hasDisasters(lab) || solution === lab.solutions[0];

/** The goals may all be met at the start, but the student must see a disaster happen. */
export async function startProblems({ exam, source }: Lab, start: World): Promise<Problem[]> {
  for (const trial of exam) {
    if (!trial.disaster) continue;

    const { result, isUnjudged } = await attemptTrial(trial, start);
    if (isUnjudged) return [source.problem(trial.disaster.path, PROOFS.unjudgedStart(trial.id, result.detail))];
    if (result.verdict === 'failed') return [];
  }

  return [source.problem(['promises'], PROOFS.survivesAll())];
}
