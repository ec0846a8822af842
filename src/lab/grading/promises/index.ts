/** Judges a promise. docs/reference/promises.md lists the trials that are derived for one. */

import { unjudgedServices } from '../../../analysis/clients/coverage';
import { type Baseline, baselineOf } from '../../../analysis/stress/baseline';
import { unsimulatedSettings } from '../../../analysis/stress/blind-spots';
import { Fork } from '../../../analysis/stress/fork';
import { untriedTimes } from '../../../analysis/stress/later-times';
import { scenarioText } from '../../../analysis/stress/scenario-text';
import { MistakeError } from '../../../text/mistake';
import { joined, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { LabPromise } from '../../format/model';
import { selectorName } from '../../format/selector-name';
import type { Comparison, Failure } from '../failure';
import { unwatched } from '../invariants';
import { unmetGoal, unserved } from './claims';
import { missingContent } from './content';
import type { DerivedKind } from './derived-kind';
import { fencedIn, unsafeFallback } from './fallbacks';
import { MESSAGES } from './messages';
import { type PassedTrial, passedTrial } from './passed-trial';
import { selectorsOf, servicesNamed } from './services';
import { Derivation, type DerivedTrial } from './trials';

/** Awaited now and then, and with each derived trial that has passed. What it throws ends the test. */
export type TrialProgress = (tried?: PassedTrial) => void | Promise<void>;

/** A promise about something that isn't there, or that no client can observe, must not pass for lack of evidence. */
function untestable(promise: LabPromise, baseline: Baseline): Failure | null {
  const unknown = selectorsOf(promise).find((selector) => servicesNamed(baseline, selector).length === 0);
  if (unknown !== undefined) return { reason: MESSAGES.noService(selectorName(unknown)) };

  const fork = new Fork(baseline);
  const [outage] = selectorsOf(promise).flatMap((served) => unserved({ ...promise, served }, fork) ?? []);
  if (outage || promise.keepsWrites === undefined) return outage ?? null;

  const workload = fork.write();
  const isReadOnly = workload.isReadOnlyAt(promise.keepsWrites);
  if (!isReadOnly && servicesNamed(baseline, promise.keepsWrites).some(({ id }) => workload.hasWritten(id)))
    return null;
  return { reason: joined(MESSAGES.noWrites(promise.keepsWrites), ...workload.untried), isUnjudged: true };
}

/** Why a client could only look whether a service runs, and could not use it. */
function blindSpots(baseline: Baseline, selector: string | undefined): Translated[] {
  return servicesNamed(baseline, selector).flatMap(({ id }) =>
    unjudgedServices(baseline).flatMap(({ service, reason }) => (service === id ? reason : [])),
  );
}

async function broken(
  promise: LabPromise,
  { kind, steps, moments }: Pick<DerivedTrial, 'steps' | 'moments'> & { kind?: DerivedKind },
  failure: Failure,
  explains: boolean,
): Promise<Comparison> {
  const { reason, symptom, isUnjudged, lostWrites } = failure;
  const end = moments.at(-1) as World;
  const [cause] = explains && symptom ? await (await import('../../../analysis/diagnosis')).diagnose(end, symptom) : [];
  // A setting that the restart has erased is the likeliest cause of what a fault does right after it.
  const followsRestart = explains && steps.length > 1 && steps.at(-2) === MESSAGES.restart;
  const lost = followsRestart && (await unmetGoal({ ...promise, keepsGoals: 'all' }, moments[0]));
  const scenario = steps.length > 0 ? MESSAGES.sequence(steps) : undefined;
  const detail = joined(
    reason,
    scenario ? scenarioText(scenario) : MESSAGES.beforeAnyFault,
    ...(cause ? [cause.text] : []),
    ...(lost ? [MESSAGES.lostInRestart, lost.reason] : []),
  );
  return { isWorse: true, isUnjudged, detail, scenario, derivedKind: kind, lostWrites, moments };
}

/** Stops at the first trial that fails. With `explains`, that trial's copy is diagnosed. */
export async function judgePromise(
  promise: LabPromise,
  world: World,
  explains: boolean,
  progress?: TrialProgress,
): Promise<Comparison> {
  const tried: Translated[] = [];
  const caveats: Translated[] = [];
  const fenced = new Set<string>();
  const longest = new Map<DerivedKind, number>();
  let shown: DerivedTrial | undefined;
  let previous: PassedTrial | undefined;
  let outageSeconds = 0;
  let isOutageKnown = true;
  try {
    const baseline = await baselineOf(unwatched(world));
    const obstacle = untestable(promise, baseline) ?? (await missingContent(promise, baseline));
    if (obstacle) return await broken(promise, { steps: [], moments: [baseline.world] }, obstacle, explains);
    caveats.push(...blindSpots(baseline, promise.served ?? promise.keepsWrites));

    for await (const trial of new Derivation(promise, baseline, async () => progress?.()).trials()) {
      if (trial.failure) return await broken(promise, trial, trial.failure, explains);
      for (const node of fencedIn(trial.moments)) fenced.add(node);
      // The replay and the downtime are those of the worst trial.
      if (!shown || (trial.downtimeMs ?? 0) > (shown.downtimeMs ?? 0)) shown = trial;
      outageSeconds = Math.max(outageSeconds, trial.outageSeconds ?? 0);
      isOutageKnown &&= trial.outageSeconds !== null;
      const passed = passedTrial(trial, longest);
      tried.push(passed.title);
      const endsKeptRun = promise.keepsGoals && trial.isPreparation && previous?.moments;
      await progress?.(endsKeptRun ? { ...passed, recovered: trial.moments } : passed);
      previous = passed;
    }

    const fallback = await unsafeFallback(baseline, fenced);
    if (fallback) return { isWorse: true, detail: fallback, derivedKind: 'fallback', moments: [baseline.world] };

    // This comes last, because a trial that fails says more. The author's own commands stand in for a missing client.
    const open = [
      ...(promise.commands.length > 0 ? [] : caveats),
      ...(await unsimulatedSettings(baseline)),
      ...untriedTimes(baseline),
    ];
    if (open.length > 0) return { isWorse: true, isUnjudged: true, detail: joined(...open), moments: [baseline.world] };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return {
      isWorse: true,
      isUnjudged: true,
      detail: joined(MESSAGES.unfinished, error.mistake.message),
      moments: [world],
    };
  }

  return {
    isWorse: false,
    detail: joined(
      MESSAGES.kept(tried),
      ...(isOutageKnown && outageSeconds > 0 ? [MESSAGES.longestOutage(outageSeconds)] : []),
      ...caveats,
    ),
    tried,
    scenario: shown?.injections && MESSAGES.sequence(shown.steps),
    actions: shown?.injections?.map((fault) => ({ fault })),
    moments: shown?.moments ?? [world],
  };
}
