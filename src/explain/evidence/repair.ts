/** Passing the check is not enough for a repair. A student types it on top of the mistake, and believes the pass. */
import type { Command } from '../../analysis/diagnosis/cause';
import { effectsBetween } from '../../lab/effects';
import { resourceIn } from '../../lab/effects/fact';
import { type FurtherWeakness, furtherWeaknesses } from '../../lab/grading/weaknesses/further';
import type { World } from '../../world/world';
import type { Blame } from '../card/blame';
import { effectsOf, idOf } from '../chain/history';
import type { Inquiry } from '../chain/inquiry';
import { straysOf } from '../chain/provenance';
import { sameMistakesIn } from '../chain/same-mistake';
import { dropsProtection } from '../confirmation';
import { standalone } from '../edits/edit';
import { modelFor } from '../model/model';
import { lineOn, typeLines } from '../repair/typing';
import type { Line } from '../work/line';
import { cameToRest } from '../work/replay';
import { addsFalseFencing } from './false-fencing';
import type { Verified } from './verify';

/** These lines were right, but typed at the wrong time or place. To type them again corrects them. */
const RETYPED = /^(move|machine|misplaced|hidden|unread|ineffective)$/;
/** A spare package or file does nothing. What a program reads from a file is a fact of its own. */
const INERT = /^(package|file) /;

/** Whether the repair has worked around the line: all that it did and the model doesn't is still there. */
function leavesLine({ inquiry, account }: Verified, { kind, quotes, origin }: Blame, repaired: World): boolean {
  const played = inquiry.work.played.find(({ line }) => line === quotes[0]?.line);
  if (kind !== 'line' || !played || played.status !== 0 || quotes[0]?.losesData) return false;
  if (RETYPED.test(origin ?? account?.kind ?? '')) return false;
  if (straysOf(inquiry, played).every(({ key }) => INERT.test(key))) return false;

  const changes = effectsBetween(inquiry.world, repaired);
  return !effectsOf(played).some((made) =>
    changes.some((change) => {
      const isAddedTo = origin === 'omitted' && (resourceIn(made.subject) || change.key.startsWith(made.key));
      return idOf(change) === idOf(made) || (isAddedTo && change.subject === made.subject);
    }),
  );
}

async function leavesMistake(told: Verified, blame: Blame, repaired: World): Promise<boolean> {
  const { idea, kind, quotes, wanted = [] } = blame;
  if (idea ? idea.isIn(repaired) : leavesLine(told, blame, repaired)) return true;

  const mistake = { wanted, lines: quotes.map(({ line }) => line) };
  return kind === 'line' && (await sameMistakesIn(told.inquiry, mistake, repaired)).length > 0;
}

/** Unfinished work has the weaknesses of its stage, so the model counts both at this goal and at its end. */
async function weaknessesAddedIn(inquiry: Inquiry, repaired: World): Promise<FurtherWeakness[]> {
  const { work, graded, model, subject, beforeExperiment } = inquiry;
  await beforeExperiment();

  // Most repairs add nothing, which is known without playing the whole solution.
  const added = await furtherWeaknesses(repaired, graded);
  if (added.length === 0) return [];

  const solved = await (await modelFor(work)).replay?.end();
  if (!solved) return added;

  // A later step may take down what a latched goal has asked for.
  const isReached = ({ lab }: World) => 'goal' in subject && Object.hasOwn(lab?.reached ?? {}, subject.goal.id);
  const atGoal = model.replay?.played.find(({ after }) => isReached(after))?.after ?? (await model.replay?.end());

  const references = new Set([graded, atGoal ?? solved, solved]);
  return furtherWeaknesses(repaired, ...references);
}

/** `corrected` is the copy in which the work was replayed with the commands that the card offers after an undo. */
export const isSoundCorrection = async (inquiry: Inquiry, corrected: World): Promise<boolean> =>
  !(await addsFalseFencing(inquiry.graded, corrected)) && (await weaknessesAddedIn(inquiry, corrected)).length === 0;

/** A step of unfinished work may leave a weakness open, but only one that the model's later steps remove. */
export async function isSoundStep(inquiry: Inquiry, commands: readonly Command[]): Promise<boolean> {
  const { work, world, model } = inquiry;
  const step = commands.map(({ machine, text }) => lineOn(machine, text));
  if (step.every((line) => model.vouchesFor(line))) return true;

  const addedBy = async (lines: readonly Line[]) => {
    const typed = await typeLines(work.lab, world, lines);
    return weaknessesAddedIn(inquiry, await cameToRest(work.lab, typed.at(-1)?.world ?? world));
  };
  const added = await addedBy(step);
  if (added.length === 0) return true;

  const left = await addedBy([...step, ...model.nearest.missing.map(standalone)]);
  return !left.some(({ id }) => added.some((each) => each.id === id));
}

/** Only a latched goal can ask for a stopped cluster, say. Any other also holds at the model's end, where that runs. */
async function leavesOff({ work, graded, subject }: Inquiry, repaired: World): Promise<boolean> {
  if (('goal' in subject && subject.goal.latched) || !dropsProtection(graded, repaired)) return false;

  return dropsProtection(graded, repaired, await (await modelFor(work)).replay?.end());
}

/** `told` has the causes on the cards, and `repaired` is the copy in which all their repairs were typed. */
export async function isSoundRepair(told: readonly [Verified, ...Verified[]], repaired: World): Promise<boolean> {
  for (const each of told)
    for (const blame of each.blames) if (await leavesMistake(each, blame, repaired)) return false;

  const [{ inquiry }] = told;
  if (await addsFalseFencing(inquiry.graded, repaired)) return false;

  return !(await leavesOff(inquiry, repaired)) && (await weaknessesAddedIn(inquiry, repaired)).length === 0;
}
