/** The link between the failing check and the fact: the hop that refuses, or what the cluster can't do. */

import { type Cause, type Command, keyOf } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import { worldFacts } from '../../analysis/facts/world-facts';
import { describeStop } from '../../analysis/refusals/describe';
import { distinctBy } from '../../analysis/review/rule';
import { type Attempt, trace } from '../../kernel/trace';
import { holds } from '../../lab/expressions/predicate';
import { ladderFor } from '../../lab/grading/advice';
import type { Failure } from '../../lab/grading/failure';
import { quoteSingle } from '../../shell/bash/quote';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Answer } from '../answer';
import { assignmentsIn, verbOf } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import { diagnosisOf, directDiagnosisOf } from '../observation';
import { cleanupSteps } from '../repair/towards';
import { lineOn } from '../repair/typing';
import { withSetup } from '../work/line';
import { splitLine } from '../work/statements';
import type { Inquiry } from './inquiry';

const RETRIED_MAX = 2;
const CONNECTS = /^(pcs host auth|iscsiadm|mount|ssh|curl|vgchange|fence_)/;

/** Where the check's own request stops, or else one that the student has tried in vain. */
async function refusal({ world, check, model }: Inquiry, { symptom }: Failure, cured: World) {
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
function authorsReason({ work: { lab }, subject, world, model }: Inquiry, cured: World): Translated | undefined {
  if (!('goal' in subject) || !model.replay) return undefined;

  const right = [cured, model.replay.start, ...model.replay.played.map(({ after }) => after)];
  return lab.hints.find(({ goal, when }) => {
    const fits = (each: World) => when !== null && holds(when, worldFacts(each), each);
    return goal === subject.goal.id && fits(world) && !right.some(fits);
  })?.diagnosis;
}

/** The hint about a step says what that is for. It fits if the cure begins with its commands, unless they only edit a file. */
function reasonOfStep(
  { work, subject, world }: Inquiry,
  cured: World,
  corrected: readonly Command[],
): Translated | undefined {
  const hint = 'goal' in subject ? ladderFor(work.lab, world, subject.goal.id) : undefined;
  if (!hint?.command || corrected.some(({ text }) => fileWrittenBy(text))) return undefined;

  if (hint.when && holds(hint.when, worldFacts(cured), cured)) return undefined;

  // A hint that sets more than the cure does may be about one of the other settings.
  const isSet = (name: string) => corrected.some(({ text }) => text.includes(name));
  const setsValues = corrected.some(({ text }) => assignmentsIn(text).length > 0);
  if (setsValues && !assignmentsIn(hint.command.type).every(({ name }) => isSet(name))) return undefined;

  const advised = splitLine(lineOn('', hint.command.type), []).map(({ command }) => verbOf(command));
  const used = corrected.map(({ text }) => verbOf(text));
  return used[0] === advised[0] && used.every((verb) => advised.includes(verb)) ? hint.diagnosis : undefined;
}

/** A sentence that is true of the student's world, and no longer of the cured one. */
export async function mechanismOf(
  inquiry: Inquiry,
  failure: Failure,
  { cured, cause: { corrected }, isSavedRight, isUnsaved }: Answer,
): Promise<Translated | undefined> {
  const { world, subject } = inquiry;
  if (failure.rule) return failure.rule.reason;

  // A check may only notice that a resource has failed.
  const symptom = failure.symptom ?? (cleanupSteps(world).length > 0 ? ({ kind: 'cluster' } as const) : undefined);
  const diagnosed = await curedDiagnosis({ ...failure, symptom }, world, cured);
  const direct = diagnosed?.text ?? (await refusal(inquiry, failure, cured)) ?? authorsReason(inquiry, cured);
  if (direct) return direct;

  // The review takes the running value for the intended one, and would warn of the reboot that corrects it.
  if (isSavedRight) return reasonOfStep(inquiry, cured, corrected);

  const { reviewCluster } = await import('../../analysis/review/index');
  const [finding, another] = goneFrom(reviewCluster(world).findings, reviewCluster(cured).findings);
  if (!finding || (another && 'goal' in subject)) return reasonOfStep(inquiry, cured, corrected);

  // The cause has said already what is not saved.
  return isUnsaved ? finding.reason : joined(finding.text, finding.reason);
}
