import { worldFacts } from '../../analysis/facts/world-facts';
import type { Pause } from '../../kernel/runtime';
import type { TurnBudget } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { Check, Goal, Lab } from '../format/model';
import { failureOf, probeBudget } from './checks';
import type { Failure } from './failure';
import { isRestarted, restarted } from './restart';
import { stagesOf } from './stages';
import type { Verdict } from './verdict';

export type { Verdict };

const NO_REASON: Translated = { ko: '', en: '' };

const CHECKING: Translated = {
  ko: '클러스터의 복사본에서 확인하는 중입니다…',
  en: 'Checking in a copy of the cluster…',
};

const NOT_FINISHED: Translated = {
  ko: '작업을 끝낸 뒤에 채점합니다.',
  en: 'It is graded after the work is finished.',
};

const RESTART_FAILED: Translated = {
  ko: '재시작한 머신에서 프로그램이 끝없이 실행되어 채점할 수 없습니다.',
  en: "It can't be graded, because a program runs without end after the restart.",
};

/** The world to grade: the current one or, once the student has finished or time is up, the one of that moment. */
export const worldToGrade = (world: World): World => world.lab?.handedIn ?? world;

const cache = new WeakMap<World, { readonly lab: Lab; readonly verdicts: Promise<Verdict[]> }>();
const completed = new WeakMap<Promise<Verdict[]>, Promise<Verdict[]>>();

/**
 * Grades every goal, cached per world. Probes run on copies, so the world isn't changed. That may take seconds, during which
 * `pause` is awaited now and then.
 */
export function grade(lab: Lab, present: World, pause?: Pause): Promise<Verdict[]> {
  const quick = gradeQuickly(lab, present, pause);
  const verdicts = completed.get(quick) ?? quick.then((known) => withTrials(known, lab, worldToGrade(present), pause));
  completed.set(quick, verdicts);
  return verdicts;
}

async function withTrials(quick: readonly Verdict[], lab: Lab, world: World, pause?: Pause) {
  const verdicts = [...quick];
  for (const [at, goal] of lab.goals.entries())
    if (quick[at]?.isChecking)
      verdicts[at] = await gradeGoal(goal, stagesOf(goal, lab).background, lab, world, probeBudget(), pause);
  return verdicts;
}

/** Like `grade`, but leaves out the checks that need a slow trial. */
export function gradeQuickly(lab: Lab, present: World, pause?: Pause): Promise<Verdict[]> {
  const world = worldToGrade(present);
  const needsRestart = lab.gradeAfterRestart && !isRestarted(world);
  if (needsRestart && world === present) return Promise.resolve(allAre('unsettled', lab, NOT_FINISHED));
  let known = cache.get(world);
  if (known?.lab !== lab) {
    known = { lab, verdicts: needsRestart ? gradeRestarted(lab, world, pause) : gradeAll(lab, world, pause) };
    cache.set(world, known);
  }
  return known.verdicts;
}

const allAre = (verdict: Verdict['verdict'], { goals }: Lab, reason: Translated): Verdict[] =>
  goals.map(({ id }) => ({ goal: id, verdict, reason }));

async function gradeRestarted(lab: Lab, world: World, pause?: Pause): Promise<Verdict[]> {
  try {
    return await gradeAll(lab, await restarted(world, pause), pause);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return allAre('unmet', lab, RESTART_FAILED);
  }
}

async function gradeAll(lab: Lab, world: World, pause?: Pause): Promise<Verdict[]> {
  if (lab.gradeAfterRestart) return gradeFinished(lab, world, pause);

  const budget = probeBudget();
  const verdicts: Verdict[] = [];
  for (const goal of lab.goals) {
    const { quick, background } = stagesOf(goal, lab);
    const graded = await gradeGoal(goal, quick, lab, world, budget, pause);
    const isOpen = graded.verdict === 'met' && background.length > 0;
    verdicts.push(isOpen ? { goal: goal.id, verdict: 'unsettled', reason: CHECKING, isChecking: true } : graded);
  }
  return verdicts;
}

async function gradeFinished(lab: Lab, world: World, pause?: Pause): Promise<Verdict[]> {
  const gradeIn = async (goal: Goal, copy: World) => {
    // These goals are graded once, and one that uses up its budget must not cost the points of the others.
    const gradeChecks = (checks: readonly Check[]) => gradeGoal(goal, checks, lab, copy, probeBudget(), pause);
    const hasParts = goal.checks.some(({ part }) => part);

    return hasParts ? (await import('./parts')).gradeInParts(goal.checks, gradeChecks) : gradeChecks(goal.checks);
  };

  const verdicts: Verdict[] = [];
  for (const goal of lab.goals) verdicts.push(await gradeIn(goal, world));
  if (lab.repairs.length === 0) return verdicts;

  return (await import('./repairs')).regradeAfterRepairs(lab, world, verdicts, gradeIn, pause);
}

/** Whether any goal is unsettled. Cheaper than `grade`, since it skips the goals whose `settling` doesn't hold. */
export async function isUnsettled(lab: Lab, present: World): Promise<boolean> {
  const world = worldToGrade(present);
  const budget = probeBudget();
  for (const goal of lab.goals) {
    if (goal.settling === null || !holds(goal.settling, worldFacts(world), world)) continue;
    const { verdict } = await gradeGoal(goal, stagesOf(goal, lab).settling, lab, world, budget);
    if (verdict === 'unsettled') return true;
  }
  return false;
}

const isReached = (goal: Goal, lab: Lab, world: World) =>
  world.lab?.id === lab.id && Object.hasOwn(world.lab.reached, goal.id);

async function gradeGoal(
  goal: Goal,
  checks: readonly Check[],
  lab: Lab,
  world: World,
  budget: TurnBudget,
  pause?: Pause,
): Promise<Verdict> {
  // Where goals are graded after every command, the trial `weaknesses` takes the other samples.
  const isSampled = isRestarted(world) && !goal.latched;
  const inOtherSamples = async (check: Check) =>
    isSampled ? (await import('./samples')).sampleFailure(check, lab, world, pause) : null;

  const failed: Failure[] = [];
  for (const check of goal.latched && isReached(goal, lab, world) ? [] : checks) {
    if (!check.predicate) await pause?.();
    const failure = (await failureOf(check, world, budget, [], pause)) ?? (await inOtherSamples(check));
    if (!failure) continue;
    failed.push(failure);
    if (!goal.partial) break;
  }
  const [first] = failed;
  if (!first) return { goal: goal.id, verdict: 'met', reason: NO_REASON };
  const hasTime = !lab.gradeAfterRestart && world.now < (world.lab?.deadline ?? Number.POSITIVE_INFINITY);
  const settling =
    hasTime && !first.isLasting && goal.settling !== null && holds(goal.settling, worldFacts(world), world);
  return {
    goal: goal.id,
    verdict: settling ? 'unsettled' : 'unmet',
    reason: first.reason,
    ...(goal.partial && { credit: 1 - failed.length / goal.checks.length }),
  };
}

/**
 * The latched goals that this world newly meets, among those that need no probe. Cheap enough to run on every
 * intermediate world, which catches conditions that hold only briefly.
 */
export function latchedGoalsMet(lab: Lab, world: World): string[] {
  const open = lab.goals.filter(
    (goal) => goal.latched && goal.checks.every((check) => check.predicate !== null) && !isReached(goal, lab, world),
  );
  if (open.length === 0) return [];
  const view = worldFacts(world);
  return open
    .filter((goal) => goal.checks.every((check) => check.predicate !== null && holds(check.predicate, view, world)))
    .map((goal) => goal.id);
}

const isQuick = ({ behaviour }: Check) =>
  !behaviour || Boolean(behaviour.servedAt ?? behaviour.running ?? behaviour.state ?? behaviour.notReused);

/** Like `latchedGoalsMet`, but also runs the probes of goals whose expressions hold. Trials are too slow for every second. */
export async function probeLatchedGoals(lab: Lab, world: World): Promise<string[]> {
  if (lab.gradeAfterRestart || world.lab?.handedIn) return latchedGoalsMet(lab, world);

  const found: string[] = [];
  for (const goal of lab.goals) {
    if (!goal.latched || isReached(goal, lab, world) || !goal.checks.every(isQuick)) continue;
    if (goal.checks.some(({ predicate }) => predicate && !holds(predicate, worldFacts(world), world))) continue;
    if ((await gradeGoal(goal, goal.checks, lab, world, probeBudget())).verdict === 'met') found.push(goal.id);
  }
  return found;
}

/** The latched goals that are met now and not yet recorded as reached. */
export async function newlyReached(lab: Lab, world: World): Promise<string[]> {
  const budget = probeBudget();
  const found: string[] = [];
  for (const goal of lab.goals) {
    if (!goal.latched || isReached(goal, lab, world)) continue;
    if ((await gradeGoal(goal, goal.checks, lab, world, budget)).verdict === 'met') found.push(goal.id);
  }
  return found;
}

/** The verdicts of required goals that aren't met. */
export function unmetRequiredGoals(lab: Lab, verdicts: readonly Verdict[]): Verdict[] {
  const required = new Set(lab.goals.filter(({ level }) => level === 'required').map(({ id }) => id));
  return verdicts.filter(({ goal, verdict }) => verdict !== 'met' && required.has(goal));
}

/** The verdicts of unmet goals that aren't hidden. */
export async function unmetVisibleGoals(lab: Lab, world: World): Promise<Verdict[]> {
  return (await grade(lab, world)).filter(({ verdict }, at) => verdict !== 'met' && !lab.goals[at]?.hidden);
}
