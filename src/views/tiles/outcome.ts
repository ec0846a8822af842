/** Says in a few words what was measured in one run of a trial. */

import type { Downtime } from '../../analysis/judge/downtime';
import type { Trial } from '../../lab/format/model';
import type { Attempt } from '../../lab/grading/trial';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { type Account, downtimeAt } from '../account/account-view';
import { accountOfRun } from '../account/accounts';
import { sightingsOf } from '../account/sightings';
import { isDown } from '../fencings';
import { harmOutcome, OUTCOMES } from './messages';
import { hasUnseenFaults, restoresPower } from './pictures';
import type { FaultPicture, TestTile } from './tile-view';

type Moments = Attempt['moments'];
type Outcome = Pick<TestTile, 'outageMs'> & { readonly outcome: Translated };

/** A trial notices within this time that a machine is down. */
const NOTICE_MS = 5_000;
/** After these, fencing the machine is the cure and not the harm. */
const FATAL: readonly FaultPicture[] = ['power', 'powers', 'freeze', 'panic', 'corosync', 'bmc'];

const endOf = (moments: Moments) => moments.at(-1) as World;
const secondsOf = (ms: number) => Math.round(ms / 1000);

/** The clients' longest wait in a recorded run. */
export const downtimeIn = (moments: Moments): Downtime | null => downtimeAt(accountOfRun(moments), endOf(moments).now);

function harmOf({ harms: [worst], misses }: Account): Translated | undefined {
  if (worst) return harmOutcome(worst);
  return misses.some(({ victim }) => victim) ? OUTCOMES.wrongMachine : undefined;
}

/** If the trial undid its fault while clients were still waiting, their wait measures the trial, not the cluster. */
function outlastedFault(trial: Trial, { outages }: Account, { history }: World): Translated | undefined {
  const isDuringOutage = (time: number) => outages?.some(({ from, to }) => from < time && to !== null && time <= to);
  const kinds = history.filter(({ time }) => isDuringOutage(time)).map(({ kind }) => kind);

  if (kinds.includes('fault.removed') || kinds.includes('link.plugged')) return OUTCOMES.backAfterRepair;
  return restoresPower(trial) && kinds.includes('power.on') ? OUTCOMES.backAfterPower : undefined;
}

/** A server without its disk may still answer from its cache, and calling it down would contradict `curl`. */
function lacksOnlyDisk(moments: Moments): boolean {
  const { services } = sightingsOf(endOf(moments), moments.slice(0, -1).reverse()).observation;
  const { down } = accountOfRun(moments);

  return down.every((id) => services.find(({ service }) => service.id === id)?.problem?.kind === 'storage');
}

/** The outage that lasts at the end of a run. */
function lastingOutage(moments: Moments): Translated | undefined {
  const downtime = downtimeIn(moments);
  if (!downtime?.isDown) return undefined;

  return lacksOnlyDisk(moments) ? OUTCOMES.writesStopped : OUTCOMES.notBack(secondsOf(downtime.ms));
}

/** The harm, the outage that has ended, or the fencing in a run that didn't fail. */
function measuredPass(trial: Trial, picture: FaultPicture, moments: Moments): Outcome | undefined {
  const account = accountOfRun(moments);
  const harm = harmOf(account);
  if (harm) return { outcome: harm };

  const downtime = downtimeIn(moments);
  if (downtime && downtime.ms > 0 && !downtime.isDown) {
    const outlasted = outlastedFault(trial, account, endOf(moments));
    if (outlasted) return { outcome: outlasted };

    return { outcome: OUTCOMES.back(secondsOf(downtime.ms)), outageMs: downtime.ms };
  }

  return fencedIn(account, picture);
}

function fencedIn({ fencings }: Account, picture: FaultPicture): Outcome | undefined {
  const fenced = fencings.filter(({ state }) => state === 'done').map(({ target }) => target);
  return fenced.length > 0 && picture !== 'repair' ? { outcome: OUTCOMES.fenced(fenced) } : undefined;
}

const isSearch = (trial: Trial, picture: FaultPicture): boolean =>
  Boolean(trial.samples ?? trial.noWorse ?? picture === 'timing');

/** Its commands may stop a service on purpose, so an outage that has ended would say nothing about the student's work. */
const claimsNoFault = (picture: FaultPicture): boolean => picture === 'command' || picture === 'review';

export function passedOutcome(trial: Trial, picture: FaultPicture, moments: Moments): Outcome {
  // The review leaves out what the lab began with, and what it tolerates.
  if (trial.weaknesses) return { outcome: OUTCOMES.noNewWeakness };
  if (isSearch(trial, picture)) return { outcome: OUTCOMES.nothingFound };
  // Otherwise each service has its own tile.
  if (trial.stillWorks) return { outcome: OUTCOMES.noneToKeep };

  // A trial needn't ask for the service, but its replay shows it.
  const account = accountOfRun(moments);
  if (account.down.length > 0) {
    const end = lacksOnlyDisk(moments) ? OUTCOMES.writesStopped : OUTCOMES.mayBeDown(account.down);
    return { outcome: harmOf(account) ?? end };
  }
  if (claimsNoFault(picture)) return { outcome: OUTCOMES.works };

  const measured = measuredPass(trial, picture, moments);
  if (measured) return measured;

  const downtime = downtimeIn(moments);
  const wasServed = downtime?.ms === 0 && !downtime.isDown && !hasUnseenFaults(trial);
  if (wasServed) return { outcome: OUTCOMES.noOutage };

  return { outcome: trial.promise?.keepsGoals ? OUTCOMES.worksAgain : OUTCOMES.survived };
}

/** Of a run that went on to the repair of its fault. An outage that had ended before is told as it was, without the way back. */
export const recoveredOutcome = (trial: Trial, picture: FaultPicture, fault: Moments, whole: Moments): Outcome =>
  passedOutcome(trial, picture, accountOfRun(fault).down.length > 0 ? whole : fault);

/** A service that never ran has no outage, so a measured recovery would be that of the others alone. */
function lacksService(moments: Moments): boolean {
  const { services } = sightingsOf(endOf(moments), moments.slice(0, -1).reverse()).observation;
  return services.some(({ service, problem }) => problem && !service.isDisabled);
}

/**
 * Of a trial that didn't fail on unfinished work: only what was measured. `amidEarlier`: the lab began with services of
 * earlier work, which recover even if its own doesn't exist yet.
 */
export function unscoredOutcome(trial: Trial, picture: FaultPicture, moments: Moments, amidEarlier: boolean): Outcome {
  if (trial.weaknesses || isSearch(trial, picture) || claimsNoFault(picture)) return { outcome: OUTCOMES.unjudged };

  const account = accountOfRun(moments);
  const damage = harmOf(account) ?? lastingOutage(moments);
  if (damage) return { outcome: damage };

  const mayBeOthers = amidEarlier || lacksService(moments);
  const measured = mayBeOthers ? fencedIn(account, picture) : measuredPass(trial, picture, moments);
  return measured ?? { outcome: OUTCOMES.unjudged };
}

/** The machines whose fencing has ended the trial. */
function justFenced({ fencings, from }: Account, { history, now }: World): string[] {
  const since = Math.max(from + 1, now - NOTICE_MS);
  const hasFallen = (machine: string) =>
    history.some((entry) => entry.time >= since && entry.machine === machine && isDown(entry));

  return fencings.filter(({ target, state }) => state !== 'failed' && hasFallen(target)).map(({ target }) => target);
}

function measuredFailure(picture: FaultPicture, moments: Moments): Translated | undefined {
  const account = accountOfRun(moments);
  const harm = harmOf(account);
  if (harm) return harm;

  const fenced = FATAL.includes(picture) ? [] : justFenced(account, endOf(moments));
  if (fenced.length > 0) return OUTCOMES.fenced(fenced);

  const outage = lastingOutage(moments);
  if (outage) return outage;

  const hasFailed = picture !== 'bmc' && account.fencings.some(({ state }) => state === 'failed');
  return hasFailed ? OUTCOMES.fencingFailed : undefined;
}

export function failedOutcome(
  trial: Trial,
  picture: FaultPicture,
  { moments, scenario, derivedKind, lostWrites }: Attempt,
): Translated {
  if (lostWrites) return OUTCOMES.lostWrites(lostWrites);
  // A review's tile names no fault, so an outage in the scenario that shows the weakness would have no cause there.
  if (derivedKind === 'fallback' || trial.weaknesses) return OUTCOMES.weakness;

  const hasFault = scenario !== undefined || (picture !== 'command' && picture !== 'review');
  const measured = hasFault ? measuredFailure(picture, moments) : undefined;
  if (measured) return measured;

  return trial.noWorse ? OUTCOMES.worse : OUTCOMES.wentWrong;
}
