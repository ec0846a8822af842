/** Follows the hints for the trials that a wrong attempt fails. */
import type { World } from '../../world/world';
import { HINTS } from '../format/hint-mistakes';
import type { Lab, Trial } from '../format/model';
import { afterTyping } from '../grading/advice';
import { trialAdvice } from '../grading/hint-for-trial';
import { runTrial } from '../grading/trial';
import { firstWeaknesses } from '../grading/weaknesses';
import { HINTS_MAX, type Way } from './follow-hints';
import { failedTrial } from './play';

export interface TrialWay extends Way {
  /** The trials whose hints were asked for. */
  readonly trials: readonly string[];
  /** The last hint only looks, so the rest is left to the student. */
  readonly endsInLook?: true;
}

/** Disasters allow any design, so their hints can't be expected to complete each. */
export const hasTrialHints = ({ hints }: Lab, { id, disaster }: Trial): boolean =>
  !disaster && hints.some(({ goal }) => goal === id);

/** Types the commands of a trial's hints for as long as they change something. */
async function followSteps(lab: Lab, start: World, id: string) {
  let world = start;
  for (let typed = 0; ; typed++) {
    const advice = await trialAdvice(lab, world, id);
    if (!advice?.command || advice.onlyLooks || typed === HINTS_MAX) return { world, typed, last: advice };
    world = await afterTyping(lab, world, advice.command);
  }
}

/** Where no hint of the author's has a step, a card gives the weakness's own advice. */
async function bringsAdvice({ weaknesses }: Trial, world: World): Promise<boolean> {
  const [weakness] = weaknesses ? await firstWeaknesses(world)(weaknesses) : [];
  return weakness?.advice !== undefined;
}

/** `end` meets the required goals. After each trial's hints, the test is run again. */
export async function followTrialHints(lab: Lab, end: World, solved?: World): Promise<TrialWay> {
  const trialOf = (id: string) => lab.exam.find((trial) => trial.id === id) as Trial;
  const placeOf = (id: string) => lab.source.place(['hints', lab.hints.findLast(({ goal }) => goal === id)?.at ?? -1]);
  const trials: string[] = [];
  let [world, typed] = [end, 0];

  for (let failed = await failedTrial(lab, world, solved); failed; failed = await failedTrial(lab, world, solved)) {
    const { id, detail } = failed;
    const former = trials.at(-1);
    if (trials.includes(id)) return { typed, trials, stuck: { ...placeOf(id), ...HINTS.stillFails(id, detail) } };
    if (former !== undefined && (await runTrial(trialOf(id), end)).verdict === 'passed')
      return { typed, trials, stuck: { ...placeOf(former), ...HINTS.harmful(former, id, detail) } };
    if (!hasTrialHints(lab, trialOf(id))) break;

    trials.push(id);
    const steps = await followSteps(lab, world, id);
    if (steps.typed === 0 && steps.last?.onlyLooks) return { typed, trials, stuck: null, endsInLook: true };
    if (steps.typed === 0 && !steps.last && (await bringsAdvice(trialOf(id), world)))
      return { typed, trials: trials.slice(0, -1), stuck: null };
    if (steps.typed === 0) {
      const ladder = steps.last?.ladder;
      const stuck = ladder
        ? lab.source.problem(['hints', ladder.at, 'command'], HINTS.noStep(id))
        : { ...placeOf(id), ...HINTS.noneFitsTrial(id, detail) };
      return { typed, trials, stuck };
    }
    [world, typed] = [steps.world, typed + steps.typed];
  }
  return { typed, trials, stuck: null };
}
