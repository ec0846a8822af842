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
import type { Comparison, Failure } from './failure';
import { flushed } from './flush';
import { unwatched } from './invariants';
import { referredResource, withMachines } from './machine-references';
import { keepMoment } from './moments';
import { restorePrograms } from './packaged-programs';
import type { PassedTrial } from './promises/passed-trial';
import { watchCommand } from './watch-command';

export interface TrialResult {
  readonly id: string;
  readonly title: Translated;
  readonly verdict: 'passed' | 'failed';
  /** The observation behind the verdict. */
  readonly detail: Translated;
  /** Of a failure: the start of `detail`, which says what happened. Results stored by release 0.8 lack it. */
  readonly headline?: Translated;
  /** How long the trial ran, in simulated time. */
  readonly watchedMs: Millis;
  /** Of a disaster that didn't fail: the design has nothing that it could hit. */
  readonly isUnneeded?: true;
}

type Told = Pick<TrialResult, 'headline' | 'detail'>;

/** One run of a trial. */
export interface Attempt
  extends Pick<Comparison, 'isUnjudged' | 'scenarioKind' | 'derivedKind' | 'lostWrites' | 'summary' | 'services'> {
  readonly result: TrialResult;
  /** The actions that were performed, with machines in place of `runs(…)` and `spare(…)`. */
  readonly actions: readonly ActionFile[];
  /** The title of the stress scenario that failed after them, or of a promise's trial that `moments` show. */
  readonly scenario?: Translated;
  /** The trials that were derived from a promise, if it was kept. */
  readonly tried?: readonly Translated[];
  /** The work hadn't met its goals, which the trial's author took for granted. */
  readonly isUnscored?: true;
  /** The worlds in which something happened. The last is the end of the trial, or the moment of its failure. */
  readonly moments: readonly [World, ...World[]];
}

/** Wraps each action of a trial, so that the caller can inspect its result. */
type ActionWrapper = (at: number, perform: () => ReturnType<typeof performAction>) => Promise<unknown>;

/** A derived trial that has passed, with the id of the lab's trial that it belongs to. */
export type TriedTrial = PassedTrial & Pick<Attempt, 'isUnscored'> & { readonly trial: string };

export interface TrialOptions {
  readonly wrap?: ActionWrapper;
  /** Awaited now and then. What it throws ends the trial. */
  readonly progress?: (tried?: TriedTrial) => void | Promise<void>;
}

/** How often expectations are checked, in simulated ms. */
const POLL_MS = 500;

const STILL_WRONG = {
  ko: '아직 잘못된 곳이 있습니다. 어디인지는 직접 찾아보십시오.',
  en: 'Something is still wrong. Finding it is up to you.',
};

const startOf = (trial: Trial, world: World) => (trial.flushesFirst ? flushed(world) : world);

/** Only the verdict is meant for students: see `compareWithHealthy`. */
export const runTrial = async (trial: Trial, world: World): Promise<TrialResult> =>
  ((await comparison(trial, await startOf(trial, world), false)) ?? (await attemptTrial(trial, world))).result;

/** Undefined unless the trial compares the cluster with an earlier one, or with a promise. */
async function comparison(
  { id, title, noWorse, weaknesses, samples, stillWorks, promise, disaster }: Trial,
  world: World,
  explains: boolean,
  { progress }: TrialOptions = {},
): Promise<Attempt | undefined> {
  const report = (passed?: PassedTrial) => progress?.(passed && { ...passed, trial: id });
  const compared =
    (promise && (await (await import('./promises')).judgePromise(promise, world, explains, report))) ??
    (disaster && (await (await import('./disasters')).judgeDisaster(disaster, world, async () => progress?.()))) ??
    (noWorse && (await (await import('./no-worse')).compareWithHealthy(noWorse, world, explains))) ??
    (samples && (await (await import('./weaknesses/goal-samples')).compareSamples(samples(), world))) ??
    (stillWorks && (await (await import('./still-works')).compareEarlierServices(stillWorks, world))) ??
    (weaknesses && (await (await import('./weaknesses')).compareWithStart(weaknesses, world, explains)));
  if (!compared) return undefined;
  const { isWorse, isUnneeded, detail, actions = [], ...seen } = compared;
  const { moments } = seen;
  const watchedMs = (moments.at(-1) as World).now - moments[0].now;
  return {
    result: {
      id,
      title,
      verdict: isWorse ? 'failed' : 'passed',
      detail,
      watchedMs,
      ...(isUnneeded && { isUnneeded }),
      ...(isWorse && { headline: firstSentence(detail) }),
    },
    actions,
    ...seen,
  };
}

/** Runs a trial of any kind. Of a scripted one that is repeated, the result is the first failure, or else the first run. */
export async function attemptTrial(trial: Trial, present: World, options: TrialOptions = {}): Promise<Attempt> {
  const world = await startOf(trial, present);
  const first = (await comparison(trial, world, true, options)) ?? (await playScript(trial, world, options.wrap));
  const resource = referredResource(trial.actions);
  if (first.result.verdict === 'failed' || resource === undefined) return first;

  const { otherRoles } = await import('./samples/other-roles');
  for await (const moved of otherRoles(trial, resource, world)) {
    const { result, ...attempt } = await playScript(trial, moved.world);
    if (result.verdict === 'failed')
      return { ...attempt, result: { ...result, detail: joined(result.detail, moved.told) } };
  }
  return first;
}

/**
 * Runs a scripted trial on a copy of the world: its actions, then a wait until every deadline, or the first that is missed. An
 * expectation must hold at its deadline, not just once: right after a fault the cluster may not have noticed yet, and
 * everything looks healthy.
 */
async function playScript(
  trial: Trial,
  world: World,
  wrap: ActionWrapper = (_, perform) => perform(),
): Promise<Attempt> {
  const sandbox = new Sandbox(unwatched(world));
  const untouched = sandbox.world;
  const moments: [World, ...World[]] = [untouched];
  sandbox.runtime.onLeave = (moment) => keepMoment(moments, moment);
  const performed: ActionFile[] = [];
  /** A command that failed may be why an expectation is missed: what was never written can't be read back. */
  const refusals: Translated[] = [];
  const end = (verdict: TrialResult['verdict'], told: Told, scenario?: Failure['scenario']): Attempt => ({
    result: {
      id: trial.id,
      title: trial.title,
      watchedMs: sandbox.world.now - world.now,
      verdict,
      ...told,
      ...(verdict === 'failed' && { detail: joined(told.detail, ...refusals) }),
    },
    actions: performed,
    scenario: scenario?.title,
    moments: [...moments, sandbox.world, ...(scenario?.moments ?? [])],
  });
  let actions: readonly ActionFile[];
  try {
    // Resolved once, so that a later action means the same machine after the resource has moved.
    actions = withMachines(trial.actions, sandbox.world);
    for (const action of actions) if ('run' in action) restorePrograms(sandbox, action.run.command);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { ...end('failed', failed(error.mistake.message)), isUnjudged: true };
  }

  let breach: Told | undefined;
  const watch = async (until: Millis) => {
    const { always } = trial;
    if (!always) await sandbox.runtime.run(until);
    else if (!(await holdsUntil(sandbox, always, until)))
      breach = await breached(always, sandbox.world, sandbox.world.now - world.now);
  };
  for (const [at, action] of actions.entries()) {
    performed.push(action);
    const stopWatching = watchCommand(trial, at, sandbox);
    await wrap(at, async () => {
      const result = await performAction(sandbox, action, (ms) => watch(sandbox.world.now + ms));
      if ('run' in action && result && result.status !== 0)
        refusals.push((await import('./seen')).seenByFailedCommand(action.run.machine, result));
      return result;
    });
    if (breach) return end('failed', breach);

    const broken = stopWatching?.();
    if (broken && trial.always) {
      const earlier = moments.slice(1).filter(({ now }) => now < broken.now);
      const told = await breached(trial.always, broken, broken.now - world.now);
      return { ...end('failed', told), moments: [untouched, ...earlier, broken] };
    }
  }

  const actionsEnd = sandbox.world.now;
  const deadlines = trial.expect.map((expected) => actionsEnd + Math.round(expected.within * 1000));
  /** For each expectation, the time after the last action since which it has held continuously. */
  const since = trial.expect.map(() => null as Millis | null);
  while (!breach) {
    // Until something happens, the checks share what the goals and other trials have tried on this world.
    const present = sandbox.world === untouched ? unwatched(world) : sandbox.world;
    const { now } = present;
    for (const [index, expected] of trial.expect.entries()) {
      const { check } = expected;
      const deadline = deadlines[index] as Millis;
      // Probes and behaviours each take a fork, so they are only tried at their deadline.
      if (now > deadline || (now < deadline && !check.predicate)) continue;
      const failure = await failureOf(check, present, probeBudget(), moments);
      if (failure && now === deadline) {
        if (trial.isDiscreet) return { ...end('failed', failed(STILL_WRONG)), isUnjudged: failure.isUnjudged };

        const { headline, detail } = await missed(expected, failure, present);
        const waits = (await import('./seen')).seenWaiting([...moments, present]);
        const attempt = end('failed', { headline, detail: joined(detail, ...waits) }, failure.scenario);
        return { ...attempt, isUnjudged: failure.isUnjudged };
      }
      since[index] = failure ? null : (since[index] ?? (check.predicate ? now - actionsEnd : 0));
    }
    const ahead = deadlines.filter((deadline) => deadline > now);
    if (ahead.length === 0) {
      const late = await lateFailure(trial, sandbox, moments, async (ms) => {
        await watch(sandbox.world.now + ms);
        return !breach;
      });
      if (breach) break;
      return late ? end('failed', late) : end('passed', { detail: passText(trial, since) });
    }
    await watch(Math.min(...ahead, now + POLL_MS));
  }
  return end('failed', breach);
}

/** A long timer can put the cluster's reaction off until after the last deadline. What was expected then must outlast it. */
async function lateFailure(
  { actions, expect, isDiscreet }: Trial,
  sandbox: Sandbox,
  moments: Attempt['moments'],
  wait: (ms: Millis) => Promise<boolean>,
): Promise<Told | null> {
  if (actions.length === 0) return null;

  const { awaitLateReaction } = await import('./watching');
  const lastDeadline = sandbox.world.now;
  await awaitLateReaction(sandbox, moments[0], wait);

  const { world } = sandbox;
  if (world.now === lastDeadline) return null;

  const longest = Math.max(...expect.map(({ within }) => within));
  const within = Math.round(longest + (world.now - lastDeadline) / 1000);
  for (const expected of expect.filter((each) => each.within === longest)) {
    const failure = await failureOf(expected.check, world, probeBudget(), moments);
    if (failure) return isDiscreet ? failed(STILL_WRONG) : missed({ ...expected, within }, failure, world);
  }
  return null;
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

const firstSentence = (text: Translated) => inBoth((language) => text[language].replace(/(?<=\.) .*/s, ''));

const failed = (headline: Translated, ...rest: Translated[]): Told => ({ headline, detail: joined(headline, ...rest) });

/** An author's condition is told before the state, which by itself may read like good news. */
const seenThen = ({ ko, en }: Translated): Translated => ({ ko: `그때의 상태: ${ko}`, en: `At that moment: ${en}` });

const quoted = (text: Translated) => inBoth((language) => `“${text[language].replace(/\.$/, '')}”`);

async function breached(
  { text, expression }: NonNullable<Trial['always']>,
  world: World,
  after: Millis,
): Promise<Told> {
  const { ko, en } = quoted(text);
  return failed(
    {
      ko: `${ko} 상태가 ${seconds(after)}초 뒤에 깨졌습니다.`,
      en: `${en} stopped being true after ${seconds(after)} s.`,
    },
    seenThen((await import('./seen')).seenByCondition(expression, world)),
  );
}

async function missed(
  { text, within, check }: Trial['expect'][number],
  { reason }: Failure,
  world: World,
): Promise<Told> {
  const { ko, en } = quoted(text);
  const unmet = {
    ko: `${within > 0 ? `${within}초가 지났을 때 ` : ''}${ko} 상태가 아니었습니다.`,
    en: `${en} was not true${within > 0 ? ` after ${within} s` : ''}.`,
  };
  if (check.behaviour) return within === 0 ? failed(reason) : failed(reason, unmet);
  const { seenByCondition, seenByProbe } = await import('./seen');
  return failed(
    unmet,
    seenThen(check.probe ? await seenByProbe(check.probe, world) : seenByCondition(check.expression as string, world)),
  );
}

const took = (ms: Millis): Translated => ({
  ko: `${seconds(ms)}초가 걸렸습니다.`,
  en: `That took ${seconds(ms)} s.`,
});

function passText({ expect }: Trial, since: readonly (Millis | null)[]): Translated {
  const sentences = expect.flatMap(({ text }, index) => {
    // An author may leave out the full stop.
    const held = inBoth((language) => text[language].trim().replace(/[^.!?]$/, '$&.'));
    const after = since[index] as Millis;

    // Omit the time if the expectation already held after the last action.
    return after === 0 ? [held] : [held, took(after)];
  });

  return joined(...sentences);
}
