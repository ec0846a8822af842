import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import { worldFacts } from '../facts/world-facts';
import type { Lab, Trial } from '../format/model';
import { MistakeError } from '../format/problem';
import type { ActionFile, Translated } from '../format/schema';
import { performAction } from './actions';
import { failureOf } from './checks';
import { grade, unmetRequiredGoals, worldToGrade } from './goals';
import { withMachines } from './machine-references';
import { Sandbox } from './sandbox';
import { settle } from './settle';

export interface TrialResult {
  readonly id: string;
  readonly title: Translated;
  readonly verdict: 'passed' | 'failed';
  /** The observation behind the verdict. */
  readonly detail: Translated;
  /** How long the trial ran, in simulated time. */
  readonly watchedMs: Millis;
}

export interface ExamResult {
  readonly passed: boolean;
  /** Empty if a required goal was unmet, in which case no trial runs. */
  readonly faults: readonly TrialResult[];
}

/** Wraps each action of a trial, so that the caller can inspect its result. */
type ActionWrapper = (at: number, perform: () => ReturnType<typeof performAction>) => Promise<unknown>;

/** How often expectations are checked, in simulated ms. */
const POLL_MS = 500;

/**
 * Runs each trial on its own copy of the world, provided that all required goals are met. `progress` is called and
 * awaited after each trial, which lets the caller yield.
 */
export async function runExam(
  lab: Lab,
  world: World,
  progress: (done: number, of: number) => void | Promise<void> = () => {},
): Promise<ExamResult> {
  const examined = await settle(lab, worldToGrade(world));
  if (unmetRequiredGoals(lab, await grade(lab, examined)).length > 0) return { passed: false, faults: [] };
  const faults: TrialResult[] = [];
  for (const trial of lab.exam) {
    faults.push(await runTrial(trial, examined));
    await progress(faults.length, lab.exam.length);
  }
  return { passed: faults.every((fault) => fault.verdict === 'passed'), faults };
}

/**
 * Runs one trial on a copy of the world: its actions, then a wait until every deadline. An expectation must hold at its
 * deadline, not just once: right after a fault the cluster may not have noticed yet, and everything looks healthy.
 */
export async function runTrial(trial: Trial, world: World, wrap?: ActionWrapper): Promise<TrialResult> {
  return runInSandbox(new Sandbox(world), trial, wrap);
}

/** The worlds in which something happens during a trial, from before its first action to its end. */
export async function recordTrial(lab: Lab, id: string, world: World): Promise<[World, ...World[]]> {
  const trial = lab.exam.find((each) => each.id === id);
  if (!trial) throw new Error(`the exam has no trial ${id}`);
  const sandbox = new Sandbox(await settle(lab, worldToGrade(world)));
  const moments: [World, ...World[]] = [sandbox.world];
  sandbox.runtime.onLeave = (moment) => {
    if (moment.history !== moments.at(-1)?.history) moments.push(moment);
  };
  await runInSandbox(sandbox, trial);
  return [...moments, sandbox.world];
}

async function runInSandbox(
  sandbox: Sandbox,
  trial: Trial,
  wrap: ActionWrapper = (_, perform) => perform(),
): Promise<TrialResult> {
  const start = sandbox.world.now;
  const broken = { at: null as Millis | null };
  const watch = (until: Millis) => watchUntil(sandbox, trial, until, broken);
  const { id, title } = trial;
  let actions: readonly ActionFile[];
  try {
    // Resolved once, so that a later action means the same machine after the resource has moved.
    actions = withMachines(trial.actions, sandbox.world);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { id, title, watchedMs: 0, verdict: 'failed', detail: error.mistake.message };
  }
  for (const [at, action] of actions.entries()) {
    await wrap(at, () => performAction(sandbox, action, (ms) => watch(sandbox.world.now + ms)));
    if (broken.at !== null) break;
  }
  const actionsEnd = sandbox.world.now;
  const deadlines = trial.expect.map((expected) => actionsEnd + Math.round(expected.within * 1000));
  /** For each expectation, the time after the last action since which it has held continuously. */
  const since = trial.expect.map(() => null as Millis | null);
  /** What a behavioural expectation saw when it failed. */
  const observed: (Translated | undefined)[] = [];
  while (broken.at === null) {
    const { world } = sandbox;
    const { now } = world;
    for (const [index, { check }] of trial.expect.entries()) {
      const deadline = deadlines[index] as Millis;
      // Probes and behaviours each take a fork, so they are only tried at their deadline.
      if (now > deadline || (now < deadline && !check.predicate)) continue;
      const failure = await failureOf(check, world);
      since[index] = failure ? null : (since[index] ?? (check.predicate ? now - actionsEnd : 0));
      if (check.behaviour) observed[index] = failure?.reason;
    }
    const ahead = deadlines.filter((deadline) => deadline > now);
    if (ahead.length === 0) break;
    await watch(Math.min(...ahead, now + POLL_MS));
  }
  const watchedMs = sandbox.world.now - start;
  return {
    id,
    title,
    watchedMs,
    ...outcome(trial, since, observed, broken.at === null ? null : broken.at - start),
  };
}

function outcome(
  trial: Trial,
  since: readonly (Millis | null)[],
  observed: readonly (Translated | undefined)[],
  brokenAfter: Millis | null,
): Pick<TrialResult, 'verdict' | 'detail'> {
  const seconds = (ms: Millis) => (ms / 1000).toFixed(1);
  if (brokenAfter !== null && trial.always) {
    return {
      verdict: 'failed',
      detail: {
        ko: `${seconds(brokenAfter)}초 뒤에 다음 조건이 깨졌습니다: ${trial.always.text.ko}`,
        en: `After ${seconds(brokenAfter)} s, this was no longer true: ${trial.always.text.en}`,
      },
    };
  }
  const missing = trial.expect.find((_, index) => since[index] === null);
  if (missing) {
    const seen = observed[trial.expect.indexOf(missing)];
    if (seen && missing.within === 0) return { verdict: 'failed', detail: seen };
    return {
      verdict: 'failed',
      detail: {
        ko: `${missing.within}초가 지나도 다음 조건을 충족하지 못했습니다: ${missing.text.ko}${seen ? ` ${seen.ko}` : ''}`,
        en: `After ${missing.within} s, this was not true: ${missing.text.en}${seen ? ` ${seen.en}` : ''}`,
      },
    };
  }
  const all = (language: 'ko' | 'en') =>
    trial.expect
      .map(({ text }, index) => {
        const after = since[index] as Millis;
        // Omit the time if the expectation already held after the last action.
        return after === 0 ? text[language] : `${text[language]} (${seconds(after)}${language === 'ko' ? '초' : ' s'})`;
      })
      .join(' · ');
  return { verdict: 'passed', detail: { ko: all('ko'), en: all('en') } };
}

/** Runs the sandbox, checking the trial's `always` condition after every change. */
async function watchUntil(sandbox: Sandbox, trial: Trial, until: Millis, broken: { at: Millis | null }): Promise<void> {
  const { always } = trial;
  if (!always) {
    await sandbox.runtime.run(until);
    return;
  }
  let checked: World | undefined;
  await sandbox.runtime.run(until, () => {
    const { world } = sandbox;
    if (world !== checked && broken.at === null) {
      checked = world;
      if (!holds(always.predicate, worldFacts(world), world)) broken.at = world.now;
    }
    return broken.at !== null;
  });
}
