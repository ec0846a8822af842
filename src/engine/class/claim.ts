import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { sittingOf } from '../../lab/format/sitting-key';
import { countedTrials } from '../../lab/grading/counted-trials';
import { exceeds, improves, isFullMarks, scaledTo } from '../../lab/grading/grade';
import { type Score, scoreOf } from '../../lab/grading/score';
import type { RecordedOutcome } from '../replay/outcome';
import type { Stage } from '../replay/stage';
import { type LabHistory, lineageOf } from '../revisions/registry';
import { pointsOf, type VerifiedResult } from './check';
import type { Result } from './result';
import { type Step, typedSteps } from './transcript';

/** What a result says of itself. It is shown when the result can't be verified, and the instructor may accept it. */
export interface Claim extends RecordedOutcome {
  readonly steps: readonly Step[];
  /** What its verdicts would earn. A sitting has none. */
  readonly score?: Score;
  /** What it would earn if it had passed a test whose outcome it doesn't record. */
  readonly withTest?: Score;
  /** What it earns here, if the replay confirms its goals. */
  readonly replayed?: VerifiedResult;
}

export const isSitting = ({ run }: Result): boolean => sittingOf(run?.start.lab) !== undefined;

/** Reads the claim, without a replay. Throws LabError. */
export async function readClaim(result: Result, files: LabFiles, stage: Stage, history?: LabHistory): Promise<Claim> {
  const claim = { verdicts: result.verdicts, steps: result.run ? typedSteps(result.run) : [] };
  if (isSitting(result)) return claim;

  const { current, named = current } = await lineageOf(result, files, stage, history);
  const lab = readLab(null, named.files);
  const trials = countedTrials(lab);
  const verdicts = Object.entries(result.verdicts).map(([goal, verdict]) => ({
    goal,
    verdict,
    credit: entryOf(result.credits, goal),
  }));
  const scoreWith = (faults: Result['test']) =>
    scaledTo(scoreOf(lab.goals, verdicts, trials, faults && { faults }, lab.passMark), pointsOf(current.files));

  const score = scoreWith(result.test);
  const withTest = scoreWith(result.test ?? trials.map(({ id }) => ({ id, verdict: 'passed' })));
  return { ...claim, score, ...(improves(withTest, score) && { withTest }) };
}

/** Whether the release that made a result may have given it more than the replay does. Throws LabError. */
export function mayHaveEarnedMore(result: Result, claim: Claim, verified: VerifiedResult, files: LabFiles): boolean {
  if (isFullMarks(verified.score)) return false;
  if (!claim.score || failsTestAnew(result, verified, files)) return true;

  // After a regrade, the goals that the claim is about may be withdrawn.
  return verified.gradedBy?.kind !== 'regraded' && exceeds(claim.withTest ?? claim.score, verified.score);
}

/** A corrected lab may run the test on work whose own goals didn't get that far, so its claim can't tell. */
function failsTestAnew({ test = [] }: Result, { exam }: VerifiedResult, files: LabFiles): boolean {
  if (!exam || exam.passed) return false;

  const isFailed = (trials: readonly { id: string; verdict: string }[], id: string) =>
    trials.some((trial) => trial.id === id && trial.verdict !== 'passed');
  return countedTrials(readLab(null, files)).some(({ id }) => isFailed(exam.faults, id) && !isFailed(test, id));
}
