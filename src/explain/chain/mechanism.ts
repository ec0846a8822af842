/** The link between the failing check and the fact: the hop that refuses, or what the cluster can't do. */

import { type Cause, keyOf } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import { worldFacts } from '../../analysis/facts/world-facts';
import { describeStop } from '../../analysis/refusals/describe';
import { distinctBy } from '../../analysis/review/rule';
import { type Attempt, trace } from '../../kernel/trace';
import { holds } from '../../lab/expressions/predicate';
import type { Failure } from '../../lab/grading/failure';
import { quoteSingle } from '../../shell/bash/quote';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { diagnosisOf, directDiagnosisOf } from '../observation';
import { cleanupSteps } from '../repair/towards';
import { withSetup } from '../work/line';
import type { Inquiry } from './inquiry';

const RETRIED_MAX = 2;
const CONNECTS = /^(pcs host auth|iscsiadm|mount|ssh|curl|vgchange|fence_)/;

/** Where the check's own request stops, or else one that the student has tried in vain. */
async function refusal({ graded: world, check, model, failure: { symptom } }: Inquiry, cured: World) {
  const probe = 'probe' in check && check.probe;
  const failed = model.attempts.filter(({ status, line }) => status !== 0 && CONNECTS.test(line.command));
  const commands = [
    ...(symptom?.kind === 'request'
      ? [{ machine: symptom.from, text: `curl -ksL -m 30 ${quoteSingle(symptom.url)}` }]
      : []),
    ...(probe ? [{ machine: probe.machine, text: probe.run }] : []),
    ...distinctBy(failed, ({ line }) => line.command)
      .slice(-RETRIED_MAX)
      .map(({ line }) => ({ machine: line.machine, text: withSetup(line) })),
  ];

  for (const command of commands) {
    const from = command.machine;
    const attempts: Attempt[] = [];
    await experiment(world, command, { onAttempt: (attempt, machine) => machine === from && attempts.push(attempt) });
    for (const attempt of attempts) {
      const stop = trace(world, from, attempt)?.stop;
      if (stop && !trace(cured, from, attempt)) return describeStop(world, from, stop).text;
    }
  }
  return undefined;
}

const goneFrom = <T extends Cause>(before: readonly T[], after: readonly Cause[]) =>
  before.filter((cause) => !after.some((other) => keyOf(other) === keyOf(cause) && other.machine === cause.machine));

/** A resource may no longer be in the check's way, and have the same trouble as before. That is another mistake. */
async function curedDiagnosis(failure: Failure, world: World, cured: World): Promise<Cause | undefined> {
  const diagnosis = await directDiagnosisOf(failure, world);
  for (const cause of diagnosis.length > 0 ? goneFrom(diagnosis, await diagnosisOf(failure, cured)) : []) {
    const { resource, machine: node } = cause;
    if (resource === undefined || failure.symptom?.kind !== 'resource') return cause;

    const left = await diagnosisOf({ ...failure, symptom: { kind: 'resource', resource, node } }, cured);
    if (left.length === 0 || (failure.reason.en.includes(resource) && goneFrom([cause], left).length > 0)) return cause;
  }
  return undefined;
}

/** The reason in an author's hint about this mistake. One that also fits on the way to the solution only tells a next step. */
export function authorsReason({ work: { lab }, subject, world, model }: Inquiry, cured: World): Translated | undefined {
  if (!('goal' in subject) || !model.replay) return undefined;

  const right = [cured, model.replay.start, ...model.replay.played.map(({ after }) => after)];
  return lab.hints.find(({ goal, when }) => {
    const fits = (each: World) => when !== null && holds(when, worldFacts(each), each);
    return goal === subject.goal.id && fits(world) && !right.some(fits);
  })?.diagnosis;
}

/** A sentence that is true of the student's world, and no longer of the cured one. */
export async function mechanismOf(inquiry: Inquiry, cured: World): Promise<Translated | undefined> {
  const { graded, failure } = inquiry;
  if (failure.rule) return undefined;

  // A check may only notice that a resource has failed.
  const symptom = failure.symptom ?? (cleanupSteps(graded).length > 0 ? ({ kind: 'cluster' } as const) : undefined);
  const diagnosed = await curedDiagnosis({ ...failure, symptom }, graded, cured);
  return diagnosed?.text ?? refusal(inquiry, cured);
}
