import type { CommandResult } from '../../shell/command';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import { viewOf } from '../facts/view';
import type { Check, Goal, Lab } from '../format/model';
import { MistakeError } from '../format/problem';
import type { ProbeFile, Translated } from '../format/schema';
import { Sandbox, type TurnBudget } from './sandbox';

/** A goal's state. `unsettled`: it fails now, and may come true by itself. */
export interface Verdict {
  readonly goal: string;
  readonly verdict: 'met' | 'unmet' | 'unsettled';
  /** What is missing now; empty when met. */
  readonly reason: Translated;
  /** Of a goal with partial credit that isn't met: the share of its checks that pass. */
  readonly credit?: number;
}

const nothing: Translated = { ko: '', en: '' };
const DEFAULT_LIMIT_SECONDS = 60;

/** For all probes of one judging together. */
export const probing = (): TurnBudget => ({ turns: 5_000 });

/** The world that counts: the present one, or the one in which time was up. */
export const graded = (world: World): World => world.lab?.handedIn ?? world;

const judged = new WeakMap<World, { readonly lab: Lab; readonly verdicts: Promise<Verdict[]> }>();

/** Judges every goal of a lab in a world, once for each world value. Probes run in copies: the world isn't changed. */
export function judge(lab: Lab, present: World): Promise<Verdict[]> {
  const world = graded(present);
  let known = judged.get(world);
  if (known?.lab !== lab) {
    known = { lab, verdicts: judgeAll(lab, world) };
    judged.set(world, known);
  }
  return known.verdicts;
}

async function judgeAll(lab: Lab, world: World): Promise<Verdict[]> {
  const allowance = probing();
  const verdicts: Verdict[] = [];
  for (const goal of lab.goals) verdicts.push(await judgeGoal(goal, lab, world, allowance));
  return verdicts;
}

const isReached = (goal: Goal, lab: Lab, world: World) =>
  world.lab?.id === lab.id && Object.hasOwn(world.lab.reached, goal.id);

async function judgeGoal(goal: Goal, lab: Lab, world: World, allowance: TurnBudget): Promise<Verdict> {
  const failed: Check[] = [];
  for (const check of goal.latched && isReached(goal, lab, world) ? [] : goal.checks) {
    if (await passes(check, world, allowance)) continue;
    failed.push(check);
    if (!goal.partial) break;
  }
  const [first] = failed;
  if (!first) return { goal: goal.id, verdict: 'met', reason: nothing };
  const hasTime = world.now < (world.lab?.deadline ?? Number.POSITIVE_INFINITY);
  const settling = hasTime && goal.settling !== null && holds(goal.settling, viewOf(world), world);
  return {
    goal: goal.id,
    verdict: settling ? 'unsettled' : 'unmet',
    reason: first.otherwise,
    ...(goal.partial && { credit: 1 - failed.length / goal.checks.length }),
  };
}

export async function passes({ predicate, probe }: Check, world: World, allowance = probing()): Promise<boolean> {
  if (predicate) return holds(predicate, viewOf(world), world);
  if (!probe) return false;
  try {
    const result = await runProbe(probe, world, allowance);
    return result?.status === (probe.status ?? 0) && (probe.pattern?.test(result.stdout) ?? true);
  } catch (error) {
    // What doesn't end may be the student's script: it has failed.
    if (!(error instanceof MistakeError)) throw error;
    return false;
  }
}

/** Null where its machine doesn't run. Throws MistakeError when the allowance is spent. */
export async function runProbe(probe: ProbeFile, world: World, allowance = probing()): Promise<CommandResult | null> {
  if (world.machines[probe.machine]?.power !== 'running') return null;
  return new Sandbox(world, allowance).command(probe.machine, probe.run, {
    user: probe.user ?? 'root',
    limit: Math.round((probe.limit ?? DEFAULT_LIMIT_SECONDS) * 1000),
  });
}

/**
 * Latched goals that this very world meets, of those that need no probe. Quick enough to be asked of every world on the
 * way: what must have been so for a moment may be over when goals are judged.
 */
export function glimpse(lab: Lab, world: World): string[] {
  const open = lab.goals.filter(
    (goal) => goal.latched && goal.checks.every((check) => check.predicate !== null) && !isReached(goal, lab, world),
  );
  if (open.length === 0) return [];
  const view = viewOf(world);
  return open
    .filter((goal) => goal.checks.every((check) => check.predicate !== null && holds(check.predicate, view, world)))
    .map((goal) => goal.id);
}

/** Goals that are met now and stay met once reached, and aren't noted yet. */
export async function newlyReached(lab: Lab, world: World): Promise<string[]> {
  const allowance = probing();
  const found: string[] = [];
  for (const goal of lab.goals) {
    if (!goal.latched || isReached(goal, lab, world)) continue;
    if ((await judgeGoal(goal, lab, world, allowance)).verdict === 'met') found.push(goal.id);
  }
  return found;
}

/** The verdicts of required goals that aren't met. */
export function openGoals(lab: Lab, verdicts: readonly Verdict[]): Verdict[] {
  const required = new Set(lab.goals.filter(({ level }) => level === 'required').map(({ id }) => id));
  return verdicts.filter(({ goal, verdict }) => verdict !== 'met' && required.has(goal));
}
