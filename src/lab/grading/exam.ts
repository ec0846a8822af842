import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import { viewOf } from '../facts/view';
import type { Lab, Trial } from '../format/model';
import type { ActionFile, Translated } from '../format/schema';
import { act } from './actions';
import { graded, judge, openGoals } from './goals';
import { Sandbox } from './sandbox';
import { settled } from './settle';

/** What one trial of the exam showed. */
export interface TrialResult {
  readonly id: string;
  readonly title: Translated;
  readonly verdict: 'passed' | 'failed';
  /** What was observed. */
  readonly detail: Translated;
  /** Simulated milliseconds watched. */
  readonly watchedMs: Millis;
}

export interface ExamResult {
  readonly passed: boolean;
  /** None when a required goal was open: then there was nothing to examine yet. */
  readonly faults: readonly TrialResult[];
}

/** Has each action of a trial done, and sees what comes of it. */
type Overseer = (action: ActionFile, deed: () => ReturnType<typeof act>) => Promise<unknown>;

/** How often the copy is looked at, in simulated ms. */
const LOOK_EVERY_MS = 500;

/**
 * Runs every trial in a copy of the world, once all that is required is there. `progress` is told after each, and waited
 * for: others may want a turn.
 */
export async function runExam(
  lab: Lab,
  world: World,
  progress: (done: number, of: number) => void | Promise<void> = () => {},
): Promise<ExamResult> {
  const examined = await settled(lab, graded(world));
  if (openGoals(lab, await judge(lab, examined)).length > 0) return { passed: false, faults: [] };
  const faults: TrialResult[] = [];
  for (const trial of lab.exam) {
    faults.push(await runTrial(trial, examined));
    await progress(faults.length, lab.exam.length);
  }
  return { passed: faults.every((fault) => fault.verdict === 'passed'), faults };
}

/**
 * One trial in a copy of the world: its actions, then watching until time is up. What is expected must have come to stay:
 * right after a fault the cluster may not know of it yet, and all looks well.
 */
export async function runTrial(trial: Trial, world: World, oversee?: Overseer): Promise<TrialResult> {
  return tryOn(new Sandbox(world), trial, oversee);
}

/** The moments of a trial in which something happens, from before its first action to its end. */
export async function filmTrial(lab: Lab, id: string, world: World): Promise<[World, ...World[]]> {
  const trial = lab.exam.find((each) => each.id === id);
  if (!trial) throw new Error(`the exam has no trial ${id}`);
  const copy = new Sandbox(await settled(lab, graded(world)));
  const moments: [World, ...World[]] = [copy.world];
  copy.runtime.onLeave = (moment) => {
    if (moment.history !== moments.at(-1)?.history) moments.push(moment);
  };
  await tryOn(copy, trial);
  return [...moments, copy.world];
}

async function tryOn(copy: Sandbox, trial: Trial, oversee: Overseer = (_, deed) => deed()): Promise<TrialResult> {
  const start = copy.world.now;
  const broken = { at: null as Millis | null };
  const watch = (until: Millis) => watchUntil(copy, trial, until, broken);
  for (const action of trial.actions) {
    await oversee(action, () => act(copy, action, (ms) => watch(copy.world.now + ms)));
    if (broken.at !== null) break;
  }
  const acted = copy.world.now;
  const deadlines = trial.expect.map((expected) => acted + Math.round(expected.within * 1000));
  /** Since when each expectation has held without a break. */
  const since = trial.expect.map(() => null as Millis | null);
  while (broken.at === null) {
    const { now } = copy.world;
    const view = viewOf(copy.world);
    trial.expect.forEach((expected, index) => {
      if (now > (deadlines[index] as Millis)) return;
      since[index] = holds(expected.predicate, view, copy.world) ? (since[index] ?? now - acted) : null;
    });
    const ahead = deadlines.filter((deadline) => deadline > now);
    if (ahead.length === 0) break;
    await watch(Math.min(...ahead, now + LOOK_EVERY_MS));
  }
  const watchedMs = copy.world.now - start;
  return {
    id: trial.id,
    title: trial.title,
    watchedMs,
    ...outcome(trial, since, broken.at === null ? null : broken.at - start),
  };
}

function outcome(
  trial: Trial,
  since: readonly (Millis | null)[],
  brokenAfter: Millis | null,
): Pick<TrialResult, 'verdict' | 'detail'> {
  const seconds = (ms: Millis) => (ms / 1000).toFixed(1);
  if (brokenAfter !== null && trial.always) {
    return {
      verdict: 'failed',
      detail: {
        ko: `${seconds(brokenAfter)}초 뒤에 깨졌습니다: ${trial.always.text.ko}`,
        en: `Broken after ${seconds(brokenAfter)} s: ${trial.always.text.en}`,
      },
    };
  }
  const missing = trial.expect.find((_, index) => since[index] === null);
  if (missing) {
    return {
      verdict: 'failed',
      detail: {
        ko: `${missing.within}초가 지난 때에 이루어져 있지 않았습니다: ${missing.text.ko}`,
        en: `Not so after ${missing.within} s: ${missing.text.en}`,
      },
    };
  }
  const all = (language: 'ko' | 'en') =>
    trial.expect
      .map(({ text }, index) => {
        const after = since[index] as Millis;
        // What was so when the last action was done took no time that says anything.
        return after === 0 ? text[language] : `${text[language]} (${seconds(after)}${language === 'ko' ? '초' : ' s'})`;
      })
      .join(' · ');
  return { verdict: 'passed', detail: { ko: all('ko'), en: all('en') } };
}

/** Runs the copy on, looking at what must always hold after each change. */
async function watchUntil(copy: Sandbox, trial: Trial, until: Millis, broken: { at: Millis | null }): Promise<void> {
  const { always } = trial;
  if (!always) {
    await copy.runtime.run(until);
    return;
  }
  let looked: World | undefined;
  await copy.runtime.run(until, () => {
    const { world } = copy;
    if (world !== looked && broken.at === null) {
      looked = world;
      if (!holds(always.predicate, viewOf(world), world)) broken.at = world.now;
    }
    return broken.at !== null;
  });
}
