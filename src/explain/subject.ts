/** What is to be explained: a goal that isn't met, or a trial of the exam that fails. */
import { weakMemoize } from '../kernel/memoize';
import type { Check, Goal, Lab, Trial } from '../lab/format/model';
import { failureOf } from '../lab/grading/checks';
import type { Failure } from '../lab/grading/failure';
import { runTrial } from '../lab/grading/trial';
import type { World } from '../world/world';

export type Subject = { readonly goal: Goal } | { readonly trial: Trial };

/** The outcome of each check that was tried: why it fails, or null. A trial is one check. */
export type Standing = ReadonlyMap<Check | Trial, Failure | null>;

/** It tries something in copies of the cluster, which costs more than a replay. */
const isSlow = ({ behaviour: is, after }: Check) =>
  Boolean(after) ||
  Boolean(
    is &&
      !(
        is.running ??
        is.works ??
        is.mayRun ??
        is.servedAt ??
        is.reachable ??
        is.exports ??
        is.startsBefore ??
        is.state ??
        is.keeps ??
        is.reviewed
      ),
  );

export const isCostly = (check: Check | Trial): boolean => !('behaviour' in check) || isSlow(check);

async function trialFailure(trial: Trial, world: World): Promise<Failure | null> {
  const { verdict, detail } = await runTrial(trial, world);
  return verdict === 'passed' ? null : { reason: detail };
}

const failures = weakMemoize((_world: World) => new Map<Check | Trial, Promise<Failure | null>>());

export function failureIn(check: Check | Trial, world: World): Promise<Failure | null> {
  const known = failures(world);
  const failure = known.get(check) ?? ('behaviour' in check ? failureOf(check, world) : trialFailure(check, world));
  known.set(check, failure);
  return failure;
}

const holdsEntirely = (standing: Standing): boolean => [...standing.values()].every((failure) => !failure);

/** Runs a subject's checks. The slow ones are tried only if all others pass, and then up to the first that fails. */
export async function standingOf(subject: Subject, world: World): Promise<Standing> {
  if ('trial' in subject) return new Map([[subject.trial, await failureIn(subject.trial, world)]]);
  const { id, checks, latched } = subject.goal;
  if (latched && Object.hasOwn(world.lab?.reached ?? {}, id)) return new Map(checks.map((check) => [check, null]));

  const standing = new Map<Check, Failure | null>();
  for (const check of checks.filter((each) => !isSlow(each))) standing.set(check, await failureIn(check, world));
  for (const check of checks.filter(isSlow))
    if (holdsEntirely(standing)) standing.set(check, await failureIn(check, world));
  return standing;
}

/** Whether every quick check that passes in one world passes in the other too. */
export async function keepsChecks({ goals }: Lab, before: World, after: World): Promise<boolean> {
  const checks = goals.flatMap(({ latched, checks }) => (latched ? [] : checks)).filter((check) => !isSlow(check));

  for (const check of checks) if ((await failureIn(check, after)) && !(await failureIn(check, before))) return false;
  return true;
}
