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

export const holdsEntirely = (standing: Standing): boolean => [...standing.values()].every((failure) => !failure);

/** Runs a subject's checks. The slow ones are tried only if all others pass, and then up to the first that fails. */
export async function standingOf(subject: Subject, world: World, withSlow = true): Promise<Standing> {
  if ('trial' in subject) return new Map([[subject.trial, await failureIn(subject.trial, world)]]);
  const { id, checks, latched } = subject.goal;
  if (latched && Object.hasOwn(world.lab?.reached ?? {}, id)) return new Map(checks.map((check) => [check, null]));

  const standing = new Map<Check, Failure | null>();
  for (const check of checks.filter((each) => !isSlow(each))) standing.set(check, await failureIn(check, world));
  for (const check of withSlow ? checks.filter(isSlow) : [])
    if (holdsEntirely(standing)) standing.set(check, await failureIn(check, world));
  return standing;
}

/** The failing checks that one entry of the lab stands for, such as one on each node. A mistake is often made on all. */
export const failingLike = (check: Check | Trial, standing: Standing): (Check | Trial)[] =>
  [...standing].flatMap(([other, failure]) => {
    const isAlike = other === check || ('path' in other && 'path' in check && `${other.path}` === `${check.path}`);
    return failure && isAlike ? other : [];
  });

export const failsSlowly = (standing: Standing): boolean =>
  [...standing].some(([check, failure]) => failure && 'behaviour' in check && isSlow(check));

export const losesCheck = (before: Standing, after: Standing): boolean =>
  [...before].some(([check, failure]) => !failure && after.get(check));

/** The checks that failed before and pass now. None if one that passed now fails. */
export function gainsOf(before: Standing, after: Standing): (Check | Trial)[] {
  if (losesCheck(before, after)) return [];
  return [...before].flatMap(([check, failure]) => (failure && after.get(check) === null ? check : []));
}

/** Runs as few checks as it can, the conditions first. */
export async function meets({ id, checks, latched }: Goal, world: World, withSlow: boolean): Promise<boolean> {
  if (latched && Object.hasOwn(world.lab?.reached ?? {}, id)) return true;

  const quick = checks.filter((check) => !isSlow(check));
  for (const check of [...quick.filter(({ predicate }) => predicate), ...quick, ...(withSlow ? checks : [])])
    if (await failureIn(check, world)) return false;
  return true;
}

/** Whether the goals that one world meets are met in another too. Their slow checks are tried only if `isThorough`. */
export async function keepsGoals(lab: Lab, before: World, after: World, isThorough: boolean): Promise<boolean> {
  for (const withSlow of new Set([false, isThorough]))
    for (const goal of lab.goals) {
      if (!(await meets(goal, before, false)) || (await meets(goal, after, withSlow))) continue;
      if (await meets(goal, before, withSlow)) return false;
    }
  return true;
}
