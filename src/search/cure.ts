/** Finds the cause of a harm by trying cures. One that only moves the window is none, so every moment is tried again. */
import { afterCures, commandsOf } from '../analysis/causes/cure';
import { hasSideEffect } from '../analysis/causes/recheck';
import { weaknessesOf } from '../analysis/causes/weaknesses';
import type { Cause } from '../analysis/diagnosis/cause';
import { distinctBy } from '../analysis/review/rule';
import type { Baseline } from '../analysis/stress/baseline';
import { votersOf } from '../analysis/stress/faults';
import type { Millis } from '../world/time';
import { chanceOf } from './chance';
import { Explorer, type States } from './explorer';
import type { Lead, SearchFinding, Window } from './finding';
import { type Harm, isOutage } from './harm';

const SUSPECTS_MAX = 40;
/** A single fault has no moments to vary, so its luck is varied. */
const DRAWS = 12;
const NARROW_MS = 2000;
const STEP_MIN_MS = 200;
const SHIFT_MAX_MS = 30_000;

interface Cure extends Pick<SearchFinding, 'cause' | 'suspect'> {
  readonly cured: Explorer;
  readonly suspectKey?: string;
}

/** Suspects with the same commands are one, however they are worded. */
const keyOfCure = (suspect: Cause): string => JSON.stringify(commandsOf(suspect));

export interface CureTrial {
  readonly suspect: Cause;
  readonly lead: Lead;
  readonly harm: Harm;
  readonly window?: Window;
}

export interface CureVerdict {
  /** How many were harmless, up to the first that was as bad. */
  readonly schedules: number;
  readonly isAll: boolean;
}

export interface Cluster {
  readonly baseline: Baseline;
  readonly explorer: Explorer;
  /** Has other workers help, and gives the verdicts up to the first cure that works. */
  readonly share?: (cures: readonly CureTrial[]) => Promise<readonly CureVerdict[] | undefined>;
}

const NO_CURE: CureVerdict = { schedules: 0, isAll: false };

export async function tryCure(
  baseline: Baseline,
  { suspect, lead, harm, window }: CureTrial,
  pause: Explorer['pause'],
): Promise<CureVerdict> {
  const after = await afterCures(baseline, [suspect]);
  if (!after || addsWeakness(baseline, after)) return NO_CURE;
  const verdict = await harmlessSchedules(new Explorer(after, pause), lead, harm, window);
  if (verdict.isAll) return (await hasSideEffect(baseline, after, { pause })) ? NO_CURE : verdict;
  if (verdict.schedules === 0 || !isOutage(harm)) return verdict;

  // A mere suspect is shown without commands. Still, it must not trade a rare outage for a common one.
  return (await hasSideEffect(baseline, after, { kinds: ['split', 'power-off'], pause })) ? NO_CURE : verdict;
}

export async function findCure(
  { baseline, explorer, share }: Cluster,
  lead: Lead,
  harm: Harm,
  suspects: readonly Cause[],
  window?: Window,
): Promise<Cure | undefined> {
  const partial: Cause[] = [];
  const curable = suspects.filter((each) => commandsOf(each).length > 0);
  const trials = distinctBy(curable, keyOfCure)
    .slice(0, SUSPECTS_MAX)
    .map((suspect) => ({ suspect, lead, harm, window }));
  const curedOf = async (suspect: Cause) =>
    new Explorer((await afterCures(baseline, [suspect])) as Baseline, explorer.pause);
  const verdicts = await share?.(trials);
  for (const [at, trial] of trials.entries()) {
    const { schedules, isAll } = verdicts?.[at] ?? (await tryCure(baseline, trial, explorer.pause));
    const { suspect } = trial;
    const { kind, text } = suspect;
    if (isAll)
      return { cause: { kind, text, commands: commandsOf(suspect), schedules }, cured: await curedOf(suspect) };
    if (schedules > 0 && lead.second) partial.push(suspect);
  }
  // The moments are too far apart to measure a narrow window by.
  if (partial.length === 0 || closeTimes(lead, window).length > 0) return undefined;
  // Typing any command shifts the monitors, and with them the window. A suspect must at least halve it.
  const before = await harmfulMs(explorer, lead, harm);
  for (const suspect of partial) {
    const cured = await curedOf(suspect);
    if (2 * (await harmfulMs(cured, lead, harm)) < before)
      return { suspect: suspect.text, suspectKey: keyOfCure(suspect), cured };
  }
  return undefined;
}

/** Some settings are there for a reason that the lead's faults don't show. */
const addsWeakness = (before: Baseline, after: Baseline) =>
  weaknessesOf(after).some(({ kind }) => weaknessesOf(before).every((known) => known.kind !== kind));

/** For how much of the recovery the second action does the harm. */
async function harmfulMs(explorer: Explorer, lead: Lead, { kind }: Harm): Promise<Millis> {
  const { moments } = await explorer.recovery(lead);
  const states: States = new Map();
  let total = 0;
  for (const [at, moment] of moments.entries()) {
    const trial = await explorer.try(lead, moment, states);
    if (trial?.harms.some((harm) => harm.kind === kind)) total += (moments[at + 1] ?? moment) - moment;
  }
  return total;
}

/** A cure can move a narrow window to between two moments, so the times around it are tried closely, nearest first. */
function closeTimes({ atMs }: Lead, window?: Window): Millis[] {
  const width = window?.toMs ? window.toMs - window.fromMs : NARROW_MS;
  if (width >= NARROW_MS) return [];
  const step = Math.max(STEP_MIN_MS, Math.round(0.8 * width));
  return Array.from({ length: Math.ceil(SHIFT_MAX_MS / step) }, (_, at) => (at + 1) * step)
    .flatMap((shift) => [atMs - shift, atMs + shift])
    .filter((time) => time >= 0);
}

/** Plays the schedules that are like the lead's. */
export async function harmlessSchedules(
  cured: Explorer,
  lead: Lead,
  harm: Pick<Harm, 'kind'>,
  window?: Window,
): Promise<CureVerdict> {
  const { baseline } = cured;
  const close = closeTimes(lead, window);
  const variants = lead.second
    ? [...close, ...(await cured.recovery(lead)).passes.flat()].map((atMs) => ({ ...lead, atMs }))
    : Array.from({ length: DRAWS }, (_, at) => ({
        ...lead,
        chance: chanceOf(baseline.world, votersOf(baseline), at + 1),
      }));
  // Stopping a service is a fair price for its data.
  const isAsBad = (other: Harm) => !isOutage(other) || isOutage(harm);
  const isAsLong = ({ kind }: Harm) => kind === harm.kind || kind === 'stays-down';
  // Merging would hide a narrow window, and a close race.
  const states: States | undefined = lead.second && close.length === 0 ? new Map() : undefined;
  let schedules = 0;
  for (const variant of [lead, ...variants]) {
    const trial = await cured.try(variant, variant.atMs, states);
    if (!trial) continue;
    // A cluster that bears less has more excuses, and is no better.
    const isStillOut = variant === lead && isOutage(harm) && trial.excused.some(isAsLong);
    if (isStillOut || trial.end === 'unfinished' || trial.harms.some(isAsBad)) return { schedules, isAll: false };
    schedules++;
  }
  return { schedules, isAll: true };
}
