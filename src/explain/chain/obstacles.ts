/** What the student's world refuses at present. That is true whatever the route, and whether or not a cure is found. */

import { type Cause as Diagnosis, keyOf } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import type { World } from '../../world/world';
import { failedLine } from '../added-step';
import type { Account, Blame } from '../card/blame';
import { NOTES } from '../card/notes';
import { commandOf, placeOf } from '../cause';
import { isSamePlace } from '../edits/likeness';
import { nameOf } from '../line-names';
import { LABELS } from '../messages';
import { directDiagnosisOf } from '../observation';
import { errorOf } from '../quotation';
import type { Typed } from '../repair/typing';
import { failureIn, isCostly } from '../subject';
import type { PlayedLine } from '../work/replay';
import { quotedSetting } from './breaking-line';
import { isInEffect, mainEffectsOf } from './history';
import type { Inquiry } from './inquiry';
import { openFailures } from './open-failures';

/** Whether a line that has failed would fail with the same error. */
async function isRefusedIn(played: PlayedLine, world: World): Promise<boolean> {
  const result = await experiment(world, commandOf(played.line));
  return !!result && result.status !== 0 && errorOf({ ...played, ...result }) === errorOf(played);
}

/** The diagnosis of the check's symptom. Most conditions name none, and then it is the ports that daemons find closed. */
export async function obstaclesIn({ failure, work }: Inquiry, world: World): Promise<Diagnosis[]> {
  if (failure.symptom) return directDiagnosisOf(failure, world);

  const closedIn = async (each: World) =>
    (await directDiagnosisOf({ ...failure, symptom: { kind: 'cluster' } }, each)).filter(
      ({ kind }) => kind === 'port-closed',
    );
  const closed = await closedIn(world);
  const atStart = closed.length > 0 ? (await closedIn(work.start)).map(keyOf) : [];
  return closed.filter((each) => !atStart.includes(keyOf(each)));
}

/** The first step that the model takes before it passes the check, and that the student has tried in vain. */
async function refusedStep(inquiry: Inquiry): Promise<PlayedLine | undefined> {
  const { model, check, world } = inquiry;

  for (const { played, step } of openFailures(model)) {
    const inModel = step && model.replay?.played[model.nearest.steps.indexOf(step)];
    if (!inModel || played.isSkipped) continue;
    if (!isCostly(check) && !(await failureIn(check, inModel.started))) continue;

    const isLacked = mainEffectsOf(inModel).some((effect) => !isInEffect(effect, world));
    if (isLacked && (await isRefusedIn(played, world))) return played;
  }
  return undefined;
}

/** Null if nothing is refused. Without a cure, a line is blamed only for a setting that the diagnosis quotes. */
export async function causeWithoutCure(inquiry: Inquiry): Promise<Account | null> {
  const [obstacle] = await obstaclesIn(inquiry, inquiry.graded);
  const refused = await refusedStep(inquiry);
  const label = refused ? LABELS.refused(nameOf(refused.line), placeOf([refused.line])) : obstacle?.text;
  if (!label) return null;

  const blames: Blame[] = [];
  if (obstacle) {
    const quotes = quotedSetting(inquiry, obstacle.text.en)?.blames[0]?.quotes ?? [];
    blames.push({ kind: quotes.length > 0 ? 'line' : 'unknown', quotes, fact: obstacle.text, look: obstacle.look });
  }
  if (refused) {
    const { line } = refused;
    blames.push({ kind: 'unknown', quotes: [], fact: NOTES.refused(nameOf(line), line.machine, errorOf(refused)) });
  }

  return {
    kind: 'refused',
    label,
    blames,
    machines: [...new Set([obstacle?.machine ?? [], refused?.line.machine ?? []].flat())],
    corrected: [],
  };
}

/** A line that still fails once the first mistake is fixed is a second one. The cure must not correct it silently. */
export async function withCorrectedFailure(inquiry: Inquiry, cure: readonly Typed[], cause: Account): Promise<Account> {
  const [told, another] = cause.blames.flatMap(({ quotes }) => quotes);
  if (!told || another) return cause;

  for (const { line: step, before } of cure) {
    const own = openFailures(inquiry.model).findLast(
      (each) =>
        each.played.line === step.completes ||
        (each.step?.command === step.command && isSamePlace(each.played.line, step)),
    )?.played;
    if (!own || own.isSkipped || own.line.source.number === told.line.source.number) continue;
    // The student has tried this step again since, and that attempt is the one to correct.
    if (cause.blames[0]?.steps?.includes(step) && own.line.source.number < told.line.source.number) continue;
    if (told.line.command === own.line.command) continue;
    if (cure.some(({ line }) => line.command === own.line.command)) continue;
    if (!(await isRefusedIn(own, before))) continue;

    return { ...cause, blames: [...cause.blames, { ...failedLine(own), steps: [step] }] };
  }
  return cause;
}
