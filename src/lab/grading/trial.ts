import { worldFacts } from '../../analysis/facts/world-facts';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import { inBoth, joined, type Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { Trial } from '../format/model';
import type { ActionFile } from '../format/schema';
import { performAction } from './actions';
import { failureOf, probeBudget } from './checks';
import type { Failure } from './failure';
import { unwatched } from './invariants';
import { withMachines } from './machine-references';
import { keepMoment } from './moments';

export interface TrialResult {
  readonly id: string;
  readonly title: Translated;
  readonly verdict: 'passed' | 'failed';
  /** The observation behind the verdict. */
  readonly detail: Translated;
  /** How long the trial ran, in simulated time. */
  readonly watchedMs: Millis;
}

/** One run of a trial. */
export interface Attempt {
  readonly result: TrialResult;
  /** The actions that were performed, with machines in place of `runs(…)` and `spare(…)`. */
  readonly actions: readonly ActionFile[];
  /** The title of the stress scenario that failed after them, if one did. */
  readonly scenario?: Translated;
  /** The worlds in which something happened. The last is the end of the trial, or the moment of its failure. */
  readonly moments: readonly [World, ...World[]];
}

/** Wraps each action of a trial, so that the caller can inspect its result. */
type ActionWrapper = (at: number, perform: () => ReturnType<typeof performAction>) => Promise<unknown>;

/** How often expectations are checked, in simulated ms. */
const POLL_MS = 500;

/** Only the verdict is meant for students: see `compareWithHealthy`. */
export const runTrial = async (trial: Trial, world: World): Promise<TrialResult> =>
  (await (trial.noWorse ? comparison(trial, trial.noWorse, world, false) : attemptTrial(trial, world))).result;

async function comparison(
  { id, title }: Trial,
  noWorse: NonNullable<Trial['noWorse']>,
  world: World,
  explains: boolean,
): Promise<Attempt> {
  const { compareWithHealthy } = await import('./no-worse');
  const { isWorse, detail, scenario, moments } = await compareWithHealthy(noWorse, world, explains);
  const watchedMs = (moments.at(-1) as World).now - moments[0].now;
  return {
    result: { id, title, verdict: isWorse ? 'failed' : 'passed', detail, watchedMs },
    actions: [],
    scenario,
    moments,
  };
}

/**
 * Runs one trial on a copy of the world: its actions, then a wait until every deadline, or the first that is missed. An
 * expectation must hold at its deadline, not just once: right after a fault the cluster may not have noticed yet, and
 * everything looks healthy.
 */
export async function attemptTrial(
  trial: Trial,
  world: World,
  wrap: ActionWrapper = (_, perform) => perform(),
): Promise<Attempt> {
  if (trial.noWorse) return comparison(trial, trial.noWorse, world, true);
  const sandbox = new Sandbox(unwatched(world));
  const moments: [World, ...World[]] = [sandbox.world];
  sandbox.runtime.onLeave = (moment) => keepMoment(moments, moment);
  const performed: ActionFile[] = [];
  const end = (verdict: TrialResult['verdict'], detail: Translated, scenario?: Failure['scenario']): Attempt => ({
    result: { id: trial.id, title: trial.title, watchedMs: sandbox.world.now - world.now, verdict, detail },
    actions: performed,
    scenario: scenario?.title,
    moments: [...moments, sandbox.world, ...(scenario?.moments ?? [])],
  });
  let actions: readonly ActionFile[];
  try {
    // Resolved once, so that a later action means the same machine after the resource has moved.
    actions = withMachines(trial.actions, sandbox.world);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return end('failed', error.mistake.message);
  }

  let breach: Translated | undefined;
  const watch = async (until: Millis) => {
    const { always } = trial;
    if (!always) await sandbox.runtime.run(until);
    else if (!(await holdsUntil(sandbox, always, until))) breach = breachText(always, sandbox.world.now - world.now);
  };
  for (const [at, action] of actions.entries()) {
    performed.push(action);
    await wrap(at, () => performAction(sandbox, action, (ms) => watch(sandbox.world.now + ms)));
    if (breach) return end('failed', breach);
  }

  const actionsEnd = sandbox.world.now;
  const deadlines = trial.expect.map((expected) => actionsEnd + Math.round(expected.within * 1000));
  /** For each expectation, the time after the last action since which it has held continuously. */
  const since = trial.expect.map(() => null as Millis | null);
  while (!breach) {
    const { world: present } = sandbox;
    const { now } = present;
    for (const [index, expected] of trial.expect.entries()) {
      const { check } = expected;
      const deadline = deadlines[index] as Millis;
      // Probes and behaviours each take a fork, so they are only tried at their deadline.
      if (now > deadline || (now < deadline && !check.predicate)) continue;
      const failure = await failureOf(check, present, probeBudget(), moments);
      if (failure && now === deadline) return end('failed', missText(expected, failure), failure.scenario);
      since[index] = failure ? null : (since[index] ?? (check.predicate ? now - actionsEnd : 0));
    }
    const ahead = deadlines.filter((deadline) => deadline > now);
    if (ahead.length === 0) return end('passed', passText(trial, since));
    await watch(Math.min(...ahead, now + POLL_MS));
  }
  return end('failed', breach);
}

/** Runs the sandbox and checks a condition after every change. Stops where it is false. */
async function holdsUntil(
  sandbox: Sandbox,
  { predicate }: NonNullable<Trial['always']>,
  until: Millis,
): Promise<boolean> {
  let checked: World | undefined;
  let isBroken = false;
  await sandbox.runtime.run(until, () => {
    const { world } = sandbox;
    if (world !== checked) isBroken ||= !holds(predicate, worldFacts(world), world);
    checked = world;
    return isBroken;
  });
  return !isBroken;
}

const seconds = (ms: Millis) => (ms / 1000).toFixed(1);

const breachText = ({ text }: NonNullable<Trial['always']>, after: Millis): Translated => ({
  ko: `${seconds(after)}초 뒤에 다음 조건이 깨졌습니다: ${text.ko}`,
  en: `After ${seconds(after)} s, this was no longer true: ${text.en}`,
});

function missText({ text, within, check }: Trial['expect'][number], { reason }: Failure): Translated {
  if (check.behaviour && within === 0) return reason;
  const missed = {
    ko: `${within}초가 지나도 다음 조건을 충족하지 못했습니다: ${text.ko}`,
    en: `After ${within} s, this was not true: ${text.en}`,
  };
  return check.behaviour ? joined(missed, reason) : missed;
}

const SECONDS: Translated = { ko: '초', en: ' s' };

function passText({ expect }: Trial, since: readonly (Millis | null)[]): Translated {
  return inBoth((language) =>
    expect
      .map(({ text }, index) => {
        const after = since[index] as Millis;
        // Omit the time if the expectation already held after the last action.
        return after === 0 ? text[language] : `${text[language]} (${seconds(after)}${SECONDS[language]})`;
      })
      .join(' · '),
  );
}
