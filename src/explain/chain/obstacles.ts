/** What the student's world refuses at present. That is true whatever the route, and whether or not a cure is found. */

import { type Cause as Diagnosis, keyOf } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import type { World } from '../../world/world';
import { failedLine } from '../added-step';
import type { Account } from '../card/blame';
import { commandOf } from '../cause';
import { isSamePlace } from '../edits/likeness';
import { directDiagnosisOf } from '../observation';
import { errorOf } from '../quotation';
import type { Typed } from '../repair/typing';
import type { PlayedLine } from '../work/replay';
import { quotedSetting } from './breaking-line';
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

/** Null if nothing is refused. Without a cure, a line is blamed only for a setting that the diagnosis quotes. */
export async function causeWithoutCure(inquiry: Inquiry): Promise<Account | null> {
  const [obstacle] = await obstaclesIn(inquiry, inquiry.graded);
  if (!obstacle) return null;

  const { text, look, machine } = obstacle;
  const quotes = quotedSetting(inquiry, text.en)?.blames[0]?.quotes ?? [];
  return {
    kind: 'refused',
    label: text,
    blames: [{ kind: quotes.length > 0 ? 'line' : 'unknown', quotes, fact: text, isDiagnosed: true, look }],
    machines: machine === undefined ? [] : [machine],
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
